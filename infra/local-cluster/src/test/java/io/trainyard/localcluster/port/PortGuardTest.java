package io.trainyard.localcluster.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PortGuardTest {
  private final PortReservations reservations = PortReservations.ofThisMachine();
  private final PortGuard guard = new PortGuard();
  private final InetSocketAddress port = freePort();

  @BeforeEach
  void assumeLinux() {
    assumeTrue(PortGuard.isSupported(), "only Linux has such guards");
  }

  @AfterEach
  void close() {
    guard.close();
    reservations.close();
  }

  @Test
  void onlyAServiceThatSharesAGuardedPortCanListen() throws IOException {
    guard.protect(Set.of(port));

    assertThatThrownBy(() -> new Socket(port.getAddress(), port.getPort()))
        .isInstanceOf(ConnectException.class);
    assertThatThrownBy(() -> listen(false)).isInstanceOf(BindException.class);
    // Also again, when the port has old connections.
    for (int start = 0; start < 2; start++) {
      try (ServerSocket service = listen(true);
          Socket client = new Socket(port.getAddress(), port.getPort());
          Socket accepted = service.accept()) {
        assertThat(accepted.getPort()).isEqualTo(client.getLocalPort());
      }
    }
  }

  @Test
  void anotherClusterOfTheSameUserDoesNotGetAGuardedPort() {
    reservations.release(port.getHostString(), port.getPort());
    assertThat(isFree()).isTrue();
    guard.protect(Set.of(port));
    assertThat(isFree()).isFalse();
    guard.protect(Set.of());
    assertThat(isFree()).isTrue();
  }

  private boolean isFree() {
    try (PortReservations other = PortReservations.ofThisMachine()) {
      return other.reserve(port.getHostString(), port.getPort());
    }
  }

  @Test
  void aPortCanGetItsGuardWhileTheServiceListens() throws IOException {
    try (ServerSocket service = listen(true)) {
      guard.protect(Set.of(port));
      assertThat(service.isBound()).isTrue();
      assertThat(guard.guarded()).containsExactly(port);
    }
  }

  @Test
  void aPortThatIsNotSharedGetsItsGuardLater() throws IOException {
    try (ServerSocket foreign = listen(false)) {
      guard.protect(Set.of(port));
      guard.retry();
      assertThat(foreign.isBound()).isTrue();
      assertThat(guard.guarded()).isEmpty();
    }
    guard.retry();
    assertThat(guard.guarded()).containsExactly(port);
  }

  @Test
  void portsWhoseClientsCheckTheOwnerGetNoGuards() {
    Service kafka = new Service(ServiceKind.KAFKA, 1);
    int redis = reservations.reserveAny("127.0.0.1");
    Map<Service, Integer> client =
        Map.of(
            kafka,
            port.getPort(),
            new Service(ServiceKind.REDIS, 1),
            redis,
            new Service(ServiceKind.WORKER, 1),
            reservations.reserveAny("127.0.0.1"));
    int internal = reservations.reserveAny("127.0.0.1");
    ServiceEndpoints endpoints = new ServiceEndpoints(client, Map.of(kafka, internal));

    guard.protect(endpoints, false);
    assertThat(guardedPorts()).containsExactlyInAnyOrder(port.getPort(), internal);
    // The tunnel can share the port of Redis.
    guard.protect(endpoints, true);
    assertThat(guardedPorts()).containsExactlyInAnyOrder(port.getPort(), internal, redis);
  }

  private List<Integer> guardedPorts() {
    return guard.guarded().stream().map(InetSocketAddress::getPort).toList();
  }

  @Test
  void aSystemWithoutSharedPortsHasNoGuards() {
    Set<SocketOption<?>> shared = Set.of(StandardSocketOptions.SO_REUSEPORT);
    assertThat(PortGuard.isSupported("Linux", shared)).isTrue();
    assertThat(PortGuard.isSupported("Linux", Set.of())).isFalse();
    assertThat(PortGuard.isSupported("Mac OS X", shared)).isFalse();
  }

  @Test
  void anAddressThatCannotBeBoundLeavesNoSocketOpen() throws IOException {
    Set<InetSocketAddress> unresolved = Set.of(InetSocketAddress.createUnresolved("x", 1));
    long before = openFiles();
    for (int i = 0; i < 200; i++) {
      assertThatThrownBy(() -> guard.protect(unresolved))
          .isInstanceOf(UnresolvedAddressException.class);
    }
    assertThat(openFiles()).isLessThan(before + 100);
  }

  private static long openFiles() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
      return files.count();
    }
  }

  private InetSocketAddress freePort() {
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), reservations.reserveAny("127.0.0.1"));
  }

  private ServerSocket listen(boolean shared) throws IOException {
    ServerSocket service = new ServerSocket();
    try {
      service.setOption(StandardSocketOptions.SO_REUSEPORT, shared);
      service.bind(port);
      return service;
    } catch (IOException e) {
      service.close();
      throw e;
    }
  }
}
