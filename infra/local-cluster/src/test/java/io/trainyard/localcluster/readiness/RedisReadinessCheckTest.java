package io.trainyard.localcluster.readiness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.system.thread.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RedisReadinessCheckTest {
  private static final int TIMEOUT_MILLIS = 30_000;

  @Test
  void checksShareAConnectionUntilOneFailsOrTheProcessEnds() throws IOException {
    try (ServerSocket redis = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      redis.setSoTimeout(TIMEOUT_MILLIS);
      ReadinessCheck check =
          new RedisReadinessCheck(
              new ServiceConnection("127.0.0.1", redis.getLocalPort()),
              "/ours",
              new ServiceLogin("user", "password"));
      CompletableFuture<Boolean> first = ask(check);
      try (Socket connection = redis.accept()) {
        assertThat(answer(connection, "/ours", first)).isTrue();
        assertThat(answer(connection, "/ours", ask(check))).isTrue();
        assertThat(answer(connection, "/else", ask(check))).isFalse();
      }
      CompletableFuture<Boolean> again = ask(check);
      try (Socket connection = redis.accept()) {
        assertThat(answer(connection, "/ours", again)).isTrue();

        check.reset();

        assertThat(connection.getInputStream().read()).isEqualTo(-1);
      }
    }
  }

  private static CompletableFuture<Boolean> ask(ReadinessCheck check) {
    return CompletableFuture.supplyAsync(check::isReady, DaemonThreads.perTask("test"));
  }

  private static boolean answer(Socket connection, String folder, CompletableFuture<Boolean> asked)
      throws IOException {
    connection.setSoTimeout(TIMEOUT_MILLIS);
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
    assertThat(lines.readLine()).startsWith("AUTH ");
    assertThat(lines.readLine()).isEqualTo("CONFIG GET dir");
    connection
        .getOutputStream()
        .write(("+OK\r\n*2\r\n$3\r\ndir\r\n$5\r\n" + folder + "\r\n").getBytes(UTF_8));
    return asked.join();
  }
}
