package io.trainyard.localcluster.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PortAllocatorTest {
  private final Set<Integer> portsInUse = new HashSet<>();

  @Test
  void prefersTheDefaultPorts() {
    ServiceEndpoints endpoints = choose(Topology.full(), RequestedPorts.parse(""));

    assertThat(endpoints.addresses(ServiceKind.MASTER)).containsExactly("http://127.0.0.1:5000");
    assertThat(endpoints.addresses(ServiceKind.WORKER))
        .containsExactly("http://127.0.0.1:8000", "http://127.0.0.1:9001");
    assertThat(endpoints.kafkaBootstrap())
        .isEqualTo("127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094");
    assertThat(endpoints.cassandraContactPoints()).isEqualTo("127.0.0.1:9042,127.0.0.2:9142");
    assertThat(endpoints.redisUri()).isEqualTo("redis://127.0.0.1:6379");
  }

  @Test
  void usesANearbyPortButNoDefaultPortOfAnotherService() {
    portsInUse.addAll(List.of(5000, 9092));

    ServiceEndpoints endpoints = choose(Topology.full(), RequestedPorts.parse(""));

    assertThat(endpoints.addresses(ServiceKind.MASTER)).containsExactly("http://127.0.0.1:5001");
    assertThat(endpoints.kafkaBootstrap())
        .isEqualTo("127.0.0.1:9095,127.0.0.1:9093,127.0.0.1:9094");
  }

  @Test
  void givesEachServiceADifferentPort() {
    Topology many = Topology.full().withWorkers(Topology.MAX_WORKERS);

    ServiceEndpoints endpoints = choose(many, RequestedPorts.parse(""));

    Set<Integer> ports = new HashSet<>(endpoints.clientPorts().values());
    ports.addAll(endpoints.internalPorts().values());
    assertThat(ports).hasSize(many.services().size() + 5);
  }

  @Test
  void anAdditionalServiceGetsAnUnusedPort() {
    ServiceEndpoints endpoints = choose(Topology.standard(), RequestedPorts.parse(""));
    Service third = new Service(ServiceKind.WORKER, 3);
    portsInUse.add(9002);

    int port =
        new PortAllocator(reservations(), RequestedPorts.parse(""))
            .allocateAdditional(third, endpoints);

    // Another program uses 9002, and the services keep their ports even if they do not listen now.
    assertThat(port).isEqualTo(9003);
  }

  @Test
  void usesARequestedPort() {
    ServiceEndpoints endpoints =
        choose(Topology.standard(), RequestedPorts.parse("master=5010, worker-2=9"));

    assertThat(endpoints.port(new Service(ServiceKind.MASTER, 1))).isEqualTo(5010);
    assertThat(endpoints.port(new Service(ServiceKind.WORKER, 2))).isEqualTo(9);
  }

  @Test
  void refusesARequestedPortThatIsInUse() {
    portsInUse.add(5010);

    assertThatThrownBy(() -> choose(Topology.standard(), RequestedPorts.parse("master=5010")))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("Port 5010, requested for master-1, is in use");
  }

  @Test
  void refusesAPortForAnUnknownService() {
    assertThatThrownBy(() -> choose(Topology.standard(), RequestedPorts.parse("kafka-2=9093")))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("\"kafka-2\"");
  }

  @Test
  void refusesInvalidPorts() {
    for (String wrong : List.of("master", "master=", "master=0", "master=65536", "master=x")) {
      assertThatThrownBy(() -> RequestedPorts.parse(wrong))
          .isInstanceOf(LocalClusterException.class)
          .hasMessageContaining(wrong);
    }
  }

  @Test
  void parsesTheTextThatItWrites() {
    RequestedPorts request = new RequestedPorts(Map.of("master", 5010, "redis", 6380), true);

    assertThat(RequestedPorts.parse(request.text())).isEqualTo(request);
    assertThat(RequestedPorts.parse("any").preferDefaults()).isFalse();
    assertThat(RequestedPorts.parse(RequestedPorts.anyFree().text()))
        .isEqualTo(RequestedPorts.anyFree());
  }

  @Test
  void detectsAPortInUse() throws Exception {
    PortAvailability machine = PortAvailability.ofThisMachine();
    int port = machine.anyFree("127.0.0.1");
    assertThat(machine.isFree("127.0.0.1", port)).isTrue();

    try (ServerSocket holder = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(machine.isFree("127.0.0.1", holder.getLocalPort())).isFalse();
    }
  }

  private ServiceEndpoints choose(Topology topology, RequestedPorts request) {
    return new PortAllocator(reservations(), request).allocate(topology.services());
  }

  /** Also refuses ports that it has reserved, as the real one does. */
  private PortReservations reservations() {
    return new PortReservations() {
      private final Set<Integer> reserved = new HashSet<>(portsInUse);

      @Override
      public boolean reserve(String host, int port) {
        return reserved.add(port);
      }

      @Override
      public int reserveAny(String host) {
        throw new AssertionError("unexpected request for any free port");
      }

      @Override
      public void release(String host, int port) {
        reserved.remove(port);
      }

      @Override
      public void close() {}
    };
  }
}
