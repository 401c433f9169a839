package io.trainyard.store.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.port.PortAvailability;
import io.trainyard.localcluster.readiness.ReadinessCheck;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Tag("release")
class ServicesForTestsIT {
  /** The same time that a local cluster gives its services to start. */
  private static final Duration START = Duration.ofSeconds(150);

  private static final List<String> SERVICES = List.of("kafka-1", "cassandra-1", "redis");

  @TempDir Path home;
  @TempDir Path another;

  @Test
  void restartsServicesAndLeavesOnlyTheirData() throws Exception {
    List<ProcessHandle> processes;
    ServiceEndpoints endpoints;
    try (ServicesForTests services =
        ServicesForTests.start(home, Topology.standard().withoutNodes())) {
      endpoints = services.endpoints();
      long killed = services.pid("redis");
      for (String service : SERVICES) {
        services.kill(service);
      }
      await().atMost(START).until(() -> SERVICES.stream().allMatch(s -> isUpAgain(services, s)));
      assertThat(services.pid("redis")).isNotEqualTo(killed);
      assertThat(services.status("kafka-1").restarts()).isEqualTo(1);
      processes =
          SERVICES.stream().map(services::pid).flatMap(p -> ProcessHandle.of(p).stream()).toList();
    }

    assertThat(processes).hasSize(3).noneMatch(ProcessHandle::isAlive);
    PortAvailability ports = PortAvailability.ofThisMachine();
    assertThat(endpoints.clientPorts())
        .allSatisfy((service, port) -> assertThat(ports.isFree(service.host(), port)).isTrue());
    assertThat(home.resolve("cluster.json")).doesNotExist();
    assertThat(home.resolve("box-default/scratch")).doesNotExist();
    assertThat(home.resolve("box-default/processes.json")).doesNotExist();
    assertThat(processesOf(home)).isEmpty();
    assertNextStartKeepsTheDataAndConfiguresTheCache();
  }

  private void assertNextStartKeepsTheDataAndConfiguresTheCache() throws Exception {
    Topology dataTopology = Topology.standard().withoutNodes();
    String clusterId = Files.readString(home.resolve("box-default/kafka-cluster-id"));
    try (ServicesForTests services = ServicesForTests.start(home, dataTopology)) {
      assertThat(services.status("cassandra-1").restarts()).isZero();
      int port = services.endpoints().port(new Service(ServiceKind.REDIS, 1));
      String login = "AUTH trainyard " + services.login().password() + "\r\n";
      assertThat(redis(port, login + "CONFIG GET maxmemory-policy")).contains("allkeys-lru");
      assertThat(redis(port, login + "CONFIG GET maxmemory")).contains("536870912");
      assertThat(services.status("kafka-1").restarts()).isZero();
      for (Service service : dataTopology.services()) {
        await().until(() -> isReady(services, service, home));
        assertThat(isReady(services, service, another)).isFalse();
      }
    }
    assertThat(home.resolve("box-default/data/kafka-1/meta.properties"))
        .content()
        .contains(clusterId.strip());
  }

  /** Whether the cluster in a home folder would take this service for its own. */
  private static boolean isReady(ServicesForTests services, Service service, Path home)
      throws IOException {
    LocalClusterFolder folder = new LocalClusterFolder(home.resolve("box-default"));
    Files.createDirectories(folder.root());
    return ReadinessCheck.of(service, services.endpoints(), folder).isReady();
  }

  private static boolean isUpAgain(ServicesForTests services, String service) {
    return services.status(service).restarts() == 1 && services.status(service).isUp();
  }

  private static List<ProcessHandle> processesOf(Path home) {
    try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
      return all.filter(p -> p.info().commandLine().orElse("").contains(home.toString())).toList();
    }
  }

  private static String redis(int port, String command) throws Exception {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 60_000);
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
