package io.trainyard.localcluster.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.Topology;
import io.trainyard.system.thread.DaemonThreads;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two reservations in this test act like those of two processes. */
class PortReservationsTest {
  private static final String HOST = "127.0.0.1";

  @Test
  void twoClustersThatStartAtOnceGetDifferentPorts() {
    CyclicBarrier start = new CyclicBarrier(2);
    try (PortReservations first = PortReservations.ofThisMachine();
        PortReservations second = PortReservations.ofThisMachine()) {
      CompletableFuture<Set<String>> one =
          CompletableFuture.supplyAsync(
              () -> allocate(first, start), DaemonThreads.perTask("test"));
      Set<String> two = allocate(second, start);

      assertThat(one.join()).hasSizeGreaterThan(10).doesNotContainAnyElementsOf(two);
    }
  }

  private static Set<String> allocate(PortReservations reservations, CyclicBarrier start) {
    try {
      start.await();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
    ServiceEndpoints endpoints =
        new PortAllocator(reservations, RequestedPorts.parse(""))
            .allocate(Topology.full().services());
    Set<String> ports = new HashSet<>();
    Stream.of(endpoints.clientPorts(), endpoints.internalPorts())
        .forEach(map -> map.forEach((service, port) -> ports.add(service.host() + ":" + port)));
    return ports;
  }

  @Test
  void aPortStaysReservedUntilItIsReleased() {
    try (PortReservations other = PortReservations.ofThisMachine()) {
      int port;
      int second;
      try (PortReservations own = PortReservations.ofThisMachine()) {
        port = own.reserveAny(HOST);
        second = own.reserveAny(HOST);
        assertThat(own.reserve(HOST, port)).isFalse();
        assertThat(other.reserve(HOST, port)).isFalse();
        own.release(HOST, port);
        assertThat(other.reserve(HOST, port)).isTrue();
        assertThat(other.reserve(HOST, second)).isFalse();
      }
      assertThat(other.reserve(HOST, second)).isTrue();
    }
  }

  @Test
  void aServiceCanUseItsReservedPort() throws Exception {
    try (PortReservations own = PortReservations.ofThisMachine()) {
      int port = own.reserveAny(HOST);
      try (ServerSocket service = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        assertThat(service.getLocalPort()).isEqualTo(port);
        own.release(HOST, port);
        assertThat(own.reserve(HOST, port)).isFalse();
      }
    }
  }
}
