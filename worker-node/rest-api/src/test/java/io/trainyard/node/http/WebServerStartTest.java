package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.node.config.Role;
import io.trainyard.system.thread.DaemonThreads;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WebServerStartTest {

  @Test
  void aPortInUsePreventsTheStartWithOneSentence(@TempDir Path home) {
    try (TestWebServer first = new TestWebServer(home, Role.MASTER)) {
      assertThatThrownBy(() ->
              new TestWebServer(home, Role.MASTER, "trainyard.http.port=" + first.port()).close())
          .isInstanceOf(WebServerStartException.class)
          .hasMessageContaining("127.0.0.1:" + first.port())
          .hasMessageContaining("trainyard.http.port")
          .hasMessageNotContaining("\n");
    }
  }

  @Test
  void aBusyComputerMayNeedLongerForListeningThanForClosing() {
    Promise<Void> listening = Promise.promise();
    CompletableFuture<Void> start =
        CompletableFuture.runAsync(
            () -> WebServer.awaitListening(listening.future(), "127.0.0.1:5000"),
            DaemonThreads.perTask("test"));

    await()
        .during(Duration.ofSeconds(WebServer.CLOSE_SECONDS + 1))
        .atMost(Duration.ofMinutes(1))
        .until(() -> !start.isDone());
    listening.complete();

    assertThat(start).succeedsWithin(Duration.ofMinutes(1));
  }

  @Test
  void closingTheServerEndsItsThreads(@TempDir Path home) throws Exception {
    TestWebServer node = new TestWebServer(home, Role.MASTER);
    assertThat(node.get("/health").statusCode()).isEqualTo(200);
    node.close();

    await()
        .untilAsserted(() ->
            assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("http-") || name.startsWith("vert.x-")));
  }
}
