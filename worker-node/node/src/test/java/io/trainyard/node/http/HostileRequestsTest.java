package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.node.config.Role;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class HostileRequestsTest {
  private TestWebServer node;

  @BeforeEach
  void start(@TempDir Path home, TestInfo test) {
    node = new TestWebServer(home, Role.MASTER, TestWebServer.limitsOf(test));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void tooLongHeadersAreRejected() throws Exception {
    String answer =
        RawHttpClient.call(
            node.port(),
            "GET /health HTTP/1.1\r\nHost: localhost\r\nX-Long: "
                + "x".repeat(100_000)
                + "\r\n\r\n");

    assertThat(answer).startsWith("HTTP/1.1 400").contains("problem+json", "INVALID_REQUEST");
    assertStillServing();
  }

  @Test
  void aTooLongRequestLineAndInvalidHttpAreRejected() throws Exception {
    assertThat(RawHttpClient.call(node.port(), "GET /" + "x".repeat(20_000) + " HTTP/1.1\r\n\r\n"))
        .containsPattern("^HTTP/1.[01] 400");
    assertThat(RawHttpClient.call(node.port(), "\u0016\u0003\u0001 no http at all\r\n\r\n"))
        .contains("400");
    assertStillServing();
  }

  @Test
  void anInvalidEscapeInThePathIsRejected() throws Exception {
    String answer =
        RawHttpClient.call(
            node.port(),
            "GET /api/v1/runs/%zz HTTP/1.1\r\nHost: localhost:"
                + node.port()
                + "\r\nAuthorization: "
                + node.authorization
                + "\r\nConnection: close\r\n\r\n");

    assertThat(answer).startsWith("HTTP/1.1 400").contains("problem+json");
  }

  @Test
  @Tag(TestWebServer.AWAITS_TIMEOUT)
  void aConnectionThatSendsItsHeadersTooSlowlyIsClosed() throws Exception {
    try (RawHttpClient slow = new RawHttpClient(node.port())) {
      slow.send("GET /health HTTP/1.1\r\n");
      CompletableFuture<String> end =
          CompletableFuture.supplyAsync(() -> read(slow), DaemonThreads.perTask("test"));
      await("the node closes the connection although bytes keep coming")
          .pollInterval(Duration.ofMillis(100))
          .until(() -> {
            trickle(slow);
            return end.isDone();
          });

      assertThat(end).as("closed by the node, and not given up by the client").isCompleted();
    }
  }

  @Test
  @Tag(TestWebServer.FALLS_SILENT)
  void aRequestWhoseBodyDoesNotArriveIsRejected() throws Exception {
    String answer =
        RawHttpClient.call(
            node.port(),
            "POST /send_task/cnn HTTP/1.1\r\nHost: localhost:"
                + node.port()
                + "\r\nAuthorization: "
                + node.authorization
                + "\r\nContent-Type: application/json\r\nContent-Length: 500\r\n\r\n{");

    assertThat(answer).startsWith("HTTP/1.1 400").contains("did not arrive");
    assertThat(node.receivedRequests()).isEmpty();
  }

  @Test
  @Tag(TestWebServer.AWAITS_TIMEOUT)
  void idleConnectionsAreClosedAndDoNotBlockOthers() throws Exception {
    List<RawHttpClient> idle = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      idle.add(new RawHttpClient(node.port()));
      if (i % 50 == 0) {
        assertStillServing();
      }
    }
    assertStillServing();
    for (RawHttpClient connection : idle) {
      assertThat(connection.readAll()).isIn("", "(reset)");
      connection.close();
    }
  }

  @Test
  @Tag(TestWebServer.AWAITS_TIMEOUT)
  void aConnectionCanBeReusedUntilItsIdleTimeout() throws Exception {
    try (RawHttpClient raw = new RawHttpClient(node.port())) {
      String request = "GET /health HTTP/1.1\r\nHost: localhost:" + node.port() + "\r\n\r\n";
      raw.send(request).readUntil("dependencies");
      raw.send(request).readUntil("HTTP/1.1 200");

      assertThat(raw.readAll()).doesNotContain("HTTP/1.1");
    }
  }

  @Test
  void deeplyNestedJsonIsRejected() throws Exception {
    String deep = "{\"tags\":" + "[".repeat(400_000) + "]".repeat(400_000) + "}";

    assertThat(TestWebServer.problem(node.post("/send_task/cnn", deep)).code())
        .isEqualTo(ErrorCode.INVALID_REQUEST);
    String million = "[".repeat(1_000_000);
    assertThat(TestWebServer.problem(node.post("/send_task/cnn", million)).code())
        .isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(TestWebServer.problem(node.post("/send_task/cnn", million + "]".repeat(9))).code())
        .isEqualTo(ErrorCode.BODY_TOO_LARGE);
    assertThat(node.receivedRequests()).isEmpty();
    assertStillServing();
  }

  @Test
  void aTooLargeBodyIsRejectedWithOrWithoutDeclaredLength() throws Exception {
    HttpResponse<String> declared = node.post("/send_task/cnn", " ".repeat(2_000_000));
    HttpResponse<String> chunked =
        node.send(
            node.request("/send_task/cnn")
                .header("Content-Type", "application/json")
                .POST(
                    BodyPublishers.ofByteArrays(
                        java.util.Collections.nCopies(40, new byte[50_000]))));

    assertThat(TestWebServer.problem(declared).code()).isEqualTo(ErrorCode.BODY_TOO_LARGE);
    assertThat(TestWebServer.problem(declared).detail())
        .isEqualTo("A JSON body can have at most 1000000 bytes.");
    assertThat(TestWebServer.problem(chunked).code()).isEqualTo(ErrorCode.BODY_TOO_LARGE);
    assertStillServing();
  }

  private String expectingContinue() {
    return "POST /send_task/cnn HTTP/1.1\r\nHost: localhost:"
        + node.port()
        + "\r\nContent-Type: application/json\r\nContent-Length: 2\r\nExpect: 100-continue\r\n";
  }

  @Test
  void aClientThatWaitsForContinueGetsPermission() throws Exception {
    try (RawHttpClient raw = new RawHttpClient(node.port())) {
      raw.send(expectingContinue() + "Authorization: " + node.authorization + "\r\n\r\n");
      raw.readUntil("HTTP/1.1 100 Continue\r\n\r\n");
      raw.send("{}").readUntil("HTTP/1.1 202");
    }
  }

  @Test
  @Tag(TestWebServer.FALLS_SILENT)
  void aClientThatWaitsForContinueWithoutATokenIsRejectedAndDisconnected() throws Exception {
    assertThat(RawHttpClient.call(node.port(), expectingContinue() + "\r\n"))
        .startsWith("HTTP/1.1 401");
  }

  @Test
  void requestsBeyondTheQueueAreRejectedAndCounted() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    node.fakeBackend.otherAnswer =
        () -> {
          awaitQuietly(release);
          return FakeBackend.golden(
              io.trainyard.contract.api.Route.HEALTH, io.trainyard.contract.cluster.Health.class);
        };
    List<CompletableFuture<HttpResponse<String>>> calls = new ArrayList<>();
    for (int i = 0; i < 90; i++) {
      calls.add(node.client.sendAsync(node.request("/health").build(), BodyHandlers.ofString()));
    }
    await().until(() -> calls.stream().filter(CompletableFuture::isDone).count() == 20);
    release.countDown();

    List<Integer> statuses = new ArrayList<>();
    for (CompletableFuture<HttpResponse<String>> call : calls) {
      statuses.add(call.get(2, TimeUnit.MINUTES).statusCode());
    }
    assertThat(statuses).filteredOn(status -> status == 503).hasSize(20);
    assertThat(statuses).filteredOn(status -> status == 200).hasSize(70);
    node.fakeBackend.otherAnswer = null;
    assertThat(node.get("/metrics").body())
        .contains("trainyard_http_rejected_total{pool=\"probes\"} 20.0");
  }

  private void assertStillServing() throws Exception {
    // Retries in case the test machine stalls.
    await().untilAsserted(() -> assertThat(node.get("/health").statusCode()).isEqualTo(200));
  }

  private static void trickle(RawHttpClient slow) {
    try {
      slow.send("X");
    } catch (IOException closed) {
      // The test waits for this; the reader notices it too.
      return;
    }
  }

  private static String read(RawHttpClient raw) {
    try {
      return raw.readAll();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
