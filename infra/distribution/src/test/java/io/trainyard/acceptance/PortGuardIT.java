package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Another user of the computer tries to take the ports of a cluster while nobody listens there. */
@Tag("long")
@OwnCluster(OwnCluster.SHARED)
@ClassPosition(ClusterOrder.LAST)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PortGuardIT {
  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(3);

  private static @Nullable TestCluster cluster;

  @BeforeAll
  static void start() {
    assumeTrue(OtherUser.isAvailable(), "acting as another user needs root and setpriv");
    cluster = TestCluster.sharedCluster();
    cluster.succeed("worker", "remove", "worker-2");
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private static TestCluster cluster() {
    assertThat(cluster).isNotNull();
    return cluster;
  }

  @Test
  @Order(1)
  void nobodyElseGetsThePortOfAServiceThatRestarts() throws IOException {
    List<String> unguarded = List.of(addressOf(ServiceKind.REDIS), addressOf(ServiceKind.WORKER));
    List<String> ports =
        ListeningPorts.of(supervisor()).stream()
            .map(PortGuardIT::text)
            .filter(port -> !unguarded.contains(port))
            .toList();
    // The supervisor, the master, and two ports each of Kafka and Cassandra.
    assertThat(ports).hasSize(6);
    try (PortTakerProcess taker = new PortTakerProcess(ports)) {
      List<ServiceStatus> before = services();
      before.stream().filter(PortGuardIT::isGuarded).forEach(PortGuardIT::kill);
      await()
          .atMost(RESTART_TIMEOUT)
          .until(() ->
              services().stream().allMatch(s -> s.isUp() && (s.restarts() > 0 || !isGuarded(s))));
      assertThat(taker.lines("taken")).isEmpty();
    }
  }

  private static boolean isGuarded(ServiceStatus service) {
    return !List.of(ServiceKind.REDIS, ServiceKind.WORKER).contains(service.kind());
  }

  /** Such a program would silently get some of the worker's connections. */
  @Test
  @Order(1)
  void anotherProgramOfTheUserCannotShareThePortOfAWorker() throws IOException {
    URI worker = URI.create(cluster().services(ServiceKind.WORKER).get(0));
    try (ServerSocket other = new ServerSocket()) {
      other.setOption(StandardSocketOptions.SO_REUSEPORT, true);
      assertThatThrownBy(() ->
              other.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), worker.getPort())))
          .isInstanceOf(BindException.class);
    }
  }

  /** Redis cannot share its port with a guard. */
  @Test
  @Order(2)
  void whoeverTakesThePortOfRedisGetsNoPassword() {
    String redis = addressOf(ServiceKind.REDIS);
    try (PortTakerProcess taker = new PortTakerProcess(List.of(redis))) {
      // Redis can be back before the other user's program has tried again.
      await()
          .atMost(RESTART_TIMEOUT)
          .until(() -> {
            services().stream()
                .filter(s -> s.name().equals("redis") && s.isUp())
                .forEach(PortGuardIT::kill);
            return !taker.lines("taken").isEmpty();
          });
      taker.awaitLines("connection", 10);
      assertThat(taker.lines("received")).isEmpty();
    }
    await().atMost(RESTART_TIMEOUT).until(() -> services().stream().allMatch(ServiceStatus::isUp));
  }

  @Test
  @Order(3)
  void whoeverTakesThePortOfTheMasterGetsNoToken() throws IOException {
    URI master = cluster().master();
    supervisor().destroyForcibly();
    try (PortTakerProcess taker = new PortTakerProcess(List.of(master.getAuthority()))) {
      taker.awaitLines("taken", 1);
      ShellCommand.Result runs = cluster().trainyard("runs");
      assertThat(runs.exitCode()).isNotZero();
      assertThat(runs.err())
          .contains("Port " + master.getPort() + " belongs to a program of another user");
      assertThat(taker.lines("received")).isEmpty();
    }
  }

  private static ProcessHandle supervisor() throws IOException {
    return new SupervisorClient(TrainyardHome.open(cluster().home())).process().orElseThrow();
  }

  private static List<ServiceStatus> services() {
    return cluster().status().services();
  }

  private static void kill(ServiceStatus service) {
    Long pid = service.pid();
    assertThat(pid).isNotNull();
    ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
  }

  private static String addressOf(ServiceKind service) {
    return URI.create(cluster().services(service).get(0)).getAuthority();
  }

  private static String text(InetSocketAddress port) {
    return port.getAddress().getHostAddress() + ":" + port.getPort();
  }
}
