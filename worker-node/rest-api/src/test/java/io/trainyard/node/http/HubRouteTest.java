package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.node.config.Role;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HubRouteTest {
  @TempDir Path home;

  private static Socket request(TestWebServer node, String ticket) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port());
    socket.setSoTimeout(60_000);
    String head =
        "GET /api/v1/hub?rank=1 HTTP/1.1\r\nHost: 127.0.0.1:%d\r\nConnection: Upgrade\r\nUpgrade: trainyard-ranks\r\nX-Ticket: %s\r\n\r\n"
            .formatted(node.port(), ticket);
    socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  @Test
  void onlyATicketOpensAConnectionWhichThenOutlastsIdleOnes() throws IOException {
    try (TestWebServer node = new TestWebServer(home, Role.MASTER, TestWebServer.IMPATIENT);
        Socket rank = request(node, "echo")) {
      BufferedReader answers =
          new BufferedReader(new InputStreamReader(rank.getInputStream(), StandardCharsets.UTF_8));
      assertThat(answers.lines().takeWhile(line -> !line.isEmpty()))
          .first()
          .asString()
          .contains(" 101 ");

      try (Socket stranger = request(node, "guessed")) {
        // This returns when the server has closed the idle connection.
        assertThat(stranger.getInputStream().readAllBytes())
            .asString(StandardCharsets.UTF_8)
            .contains(" 403 ");
      }
      rank.getOutputStream().write("tensor\n".getBytes(StandardCharsets.UTF_8));

      assertThat(answers.readLine()).isEqualTo("tensor");
    }
  }
}
