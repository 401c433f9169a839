package io.trainyard.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.thread.DaemonThreads;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HttpsAddressTest {
  private static final int TLS_HANDSHAKE = 22;

  /** A client whose addresses are all plain has no TLS. */
  @Test
  void oneSuchAddressGivesTheClientTls() throws Exception {
    CompletableFuture<?> call;
    try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      node.setSoTimeout(60_000);
      String place = "://localhost:" + node.getLocalPort();
      List<URI> addresses = List.of(URI.create("https" + place), URI.create("http" + place));
      TrainyardClient client = new TrainyardClient(ClientConfig.of(addresses, ""));

      call =
          CompletableFuture.runAsync(() -> client.datasets().list(), DaemonThreads.perTask("test"));

      try (Socket connection = node.accept()) {
        assertThat(connection.getInputStream().read()).isEqualTo(TLS_HANDSHAKE);
      }
    }
    assertThat(call)
        .failsWithin(Duration.ofMinutes(1))
        .withThrowableThat()
        .withCauseInstanceOf(TrainyardException.class);
  }
}
