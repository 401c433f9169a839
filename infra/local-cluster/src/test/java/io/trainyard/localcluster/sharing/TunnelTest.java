package io.trainyard.localcluster.sharing;

import static io.trainyard.localcluster.sharing.InvitationLimits.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class TunnelTest extends RunningGateway {
  private static final String FIRST = "127.0.0.1";
  private static final String SECOND = "127.0.0.2";

  private final AtomicLong guestNanos = new AtomicLong();
  private int offered;

  @Test
  void forwardsAllBytesOfAMember() throws Exception {
    var _ = tunnelTo(server.getLocalPort(), FIRST);
    byte[] sent = new byte[3_000_000];
    new Random(1).nextBytes(sent);

    try (Socket socket = connect()) {
      var sending =
          threads.submit(() -> {
            socket.getOutputStream().write(sent);
            socket.shutdownOutput();
            return true;
          });
      // Without the bytes in the message of a failure.
      assertThat(Arrays.equals(socket.getInputStream().readAllBytes(), sent)).isTrue();
      assertThat(sending.get()).isTrue();
    }
  }

  @Test
  void dataKeepsALinkAliveWithoutPingsAndSilenceEndsIt() throws IOException {
    Tunnel tunnel = tunnelTo(server.getLocalPort(), FIRST);
    try (Socket socket = connect()) {
      for (int i = 0; i < 3; i++) {
        guestNanos.addAndGet(TunnelLink.SILENCE.toNanos());
        tunnel.closeIfSilent();
        assertThat(echoes(socket)).isTrue();
      }

      fallSilent(tunnel);

      assertThat(isOver(socket)).isTrue();
    }
  }

  @Test
  void withoutALinkOnlyPingsUseTheNetworkAndTheFirstAnswerLetsClientsThrough() throws IOException {
    try (Cable cable = cable(FIRST, 0)) {
      Tunnel tunnel = tunnelTo(cable.port(), FIRST);
      fallSilent(tunnel);
      int before = cable.connections();

      for (Socket refused : connect(20)) {
        try (refused) {
          assertThat(isOver(refused)).isTrue();
        }
      }
      assertThat(cable.connections()).isEqualTo(before);

      var _ = tunnel.ping();
      try (Socket socket = connect()) {
        assertThat(echoes(socket)).isTrue();
      }
    }
  }

  @Test
  void manyClientsTakeTurnsWithTheirHandshakes() throws IOException {
    try (Cable cable = cable(FIRST, 0)) {
      var _ = tunnelTo(cable.port(), FIRST);
      int limit = cable.connections() + TunnelLink.MAX_HANDSHAKES;
      cable.hold();

      List<Socket> clients = connect(3 * TunnelLink.MAX_HANDSHAKES);
      await().until(() -> cable.connections() >= limit);
      assertThat(cable.connections()).isEqualTo(limit);
      cable.release();

      for (Socket client : clients) {
        try (client) {
          assertThat(echoes(client)).isTrue();
        }
      }
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a second loopback address")
  void passesOverAnAddressThatIsDeadOrDies() throws IOException {
    try (Cable first = cable(FIRST, 0);
        Cable second = cable(SECOND, first.port())) {
      first.hold();
      Tunnel tunnel = tunnelTo(first.port(), FIRST, SECOND);
      assertClientTakes(second);

      first.release();
      second.hold();
      fallSilent(tunnel);
      var _ = tunnel.ping();

      assertClientTakes(first);
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a second loopback address")
  void aSearchNamesTheAddressThatAnswersAndWantsTheRightCertificate() throws IOException {
    try (Cable only = cable(SECOND, 0)) {
      GatewayAddress address = new GatewayAddress(List.of(FIRST, SECOND), only.port());

      assertThat(address.call(fingerprint, GatewayClient::host)).isEqualTo(SECOND);
      assertThatThrownBy(() -> address.call("aIfbwe5reuuYVSssGlPwjQ", GatewayClient::host))
          .hasCauseInstanceOf(ConnectException.class);
    }
  }

  @Test
  void onBusyCoresAllClientsComeBackWithOneHandshakeForEachAttempt() throws Exception {
    keepAllCoresBusy();
    try (Cable cable = cable(FIRST, 0)) {
      Tunnel tunnel = tunnelTo(cable.port(), FIRST);
      fallSilent(tunnel);
      await().until(() -> tunnel.ping().equals(Tunnel.PING_INTERVAL));
      int before = cable.connections();
      AtomicInteger attempts = new AtomicInteger();
      Callable<Boolean> client =
          () -> await().ignoreExceptions().until(() -> attempt(attempts), through -> through);

      for (Future<Boolean> back : threads.invokeAll(Collections.nCopies(20, client))) {
        assertThat(back.get()).isTrue();
      }

      assertThat(cable.connections() - before).isBetween(20, attempts.get());
    }
  }

  /** Until the threads are interrupted at the end of the test. */
  private void keepAllCoresBusy() {
    for (int core = 0; core < Runtime.getRuntime().availableProcessors(); core++) {
      threads.execute(() -> {
        Random random = new Random(1);
        while (!Thread.currentThread().isInterrupted()) {
          random.nextBytes(new byte[1024]);
        }
      });
    }
  }

  private boolean attempt(AtomicInteger attempts) throws IOException {
    attempts.incrementAndGet();
    try (Socket socket = connect()) {
      return echoes(socket);
    }
  }

  @Test
  void readsTheFileOfAReleaseThatKnowsOneAddress() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("joined.json"),
            """
            {"host": "desk", "port": 7444, "fingerprint": "f", "membership": {"computer": "laptop",
             "secret": "s", "clusterId": "c", "servicePassword": "p", "accessToken": "t", "services": {}}}
            """);

    assertThat(JoinedCluster.read(file).addresses())
        .isEqualTo(new GatewayAddress(List.of("desk"), 7444));
  }

  private void assertClientTakes(Cable cable) throws IOException {
    int before = cable.connections();
    try (Socket socket = connect()) {
      assertThat(echoes(socket)).isTrue();
    }
    assertThat(cable.connections()).isGreaterThan(before);
  }

  private void fallSilent(Tunnel tunnel) {
    guestNanos.addAndGet(TunnelLink.SILENCE.toNanos() + 1);
    tunnel.closeIfSilent();
  }

  private Cable cable(String host, int port) throws IOException {
    return new Cable(host, port, server.getLocalPort(), threads);
  }

  private Tunnel tunnelTo(int port, String... hosts) throws IOException {
    String secret = cluster.join(cluster.invite(null, DEFAULT), "laptop", null, null);
    Membership member = new Membership("laptop", secret, "id", "", "", Map.of());
    Path joined = folder.resolve("joined.json");
    new JoinedCluster(hosts[0], port, fingerprint, member, List.of(hosts)).write(joined);
    try (ServerSocket free = new ServerSocket(0)) {
      offered = free.getLocalPort();
    }
    Tunnel tunnel = new Tunnel(joined, threads, guestNanos::get, () -> {});
    tunnel.offer("redis", new InetSocketAddress(InetAddress.getLoopbackAddress(), offered));
    await().until(() -> tunnel.ping().equals(Tunnel.PING_INTERVAL));
    return tunnel;
  }

  private Socket connect() throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), offered);
  }

  private List<Socket> connect(int count) throws IOException {
    List<Socket> sockets = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      sockets.add(connect());
    }
    return sockets;
  }
}
