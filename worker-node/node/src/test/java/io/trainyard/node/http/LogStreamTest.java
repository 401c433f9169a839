package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.node.config.Role;
import io.trainyard.node.service.EventStreams.Subscriber;
import io.trainyard.node.service.ServerSentEvent;
import io.trainyard.store.testing.ClosedPort;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class LogStreamTest {
  private TestWebServer node;

  @BeforeEach
  void start(@TempDir Path home, TestInfo test) {
    node =
        new TestWebServer(
            home,
            Role.WORKER,
            TestWebServer.limitsOf(test),
            "trainyard.http.max-streams=2",
            // At the default address, a local cluster of the developer could answer.
            "trainyard.master.urls=http://" + ClosedPort.ADDRESS);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void eventsArriveWithTheirIdAndName() throws Exception {
    try (RawHttpClient client = open("/logs/stream?run=r-1", "")) {
      String head = client.readUntil("retry: 2000\n\n");
      Subscriber subscriber = subscriber(0);
      subscriber.onEvent(new ServerSentEvent("1-7", null, "{\"message\":\"hello\"}"));
      subscriber.onEvent(new ServerSentEvent("1-8", "metric", "{\"loss\":0.5}"));

      String events = client.readUntil("{\"loss\":0.5}\n\n");

      assertThat(head).startsWith("HTTP/1.1 200").contains("text/event-stream");
      assertThat(events).contains("id: 1-7\ndata: {\"message\":\"hello\"}\n\n");
      assertThat(events).contains("id: 1-8\nevent: metric\ndata: {\"loss\":0.5}\n\n");
      assertThat(node.streams.subscriptions).containsExactly("r-1 null");
    }
  }

  @Test
  void aStreamWithoutEventsSendsHeartbeats() throws Exception {
    try (RawHttpClient client = open("/logs/stream", "")) {
      client.readUntil(": heartbeat\n\n");
      client.readUntil(": heartbeat\n\n");
    }
  }

  @Test
  void theContentOfAnEventCannotForgeAnotherEvent() throws Exception {
    try (RawHttpClient client = open("/logs/stream", "")) {
      client.readUntil("retry: 2000\n\n");
      subscriber(0)
          .onEvent(
              new ServerSentEvent(
                  "1\n\nevent: forged", "a\rdata: x", "{}\n\nevent: forged\ndata: 1"));
      subscriber(0).onEvent(new ServerSentEvent("2", null, "{\"last\":1}"));

      String events = client.readUntil("{\"last\":1}\n\n");

      assertThat(events.lines().filter(line -> line.startsWith("event: ")))
          .containsExactly("event: a data: x");
      assertThat(events.lines().filter(line -> line.startsWith("data: "))).hasSize(2);
    }
  }

  @Test
  void theLastEventIdIsPassedOn() throws Exception {
    try (RawHttpClient client = open("/logs/stream", "Last-Event-ID: 3-120")) {
      client.readUntil("retry: 2000\n\n");
    }
    try (RawHttpClient client = open("/logs/stream?run=r-1&lastEventId=4-1", "")) {
      client.readUntil("retry: 2000\n\n");
    }
    assertThat(node.streams.subscriptions).containsExactly("null 3-120", "r-1 4-1");
  }

  @Test
  void invalidRequestsFailBeforeTheStreamStarts() throws Exception {
    assertThat(TestWebServer.problem(node.get("/logs/stream?run=unknown")).code())
        .as("only a master knows all runs, and none is running")
        .isEqualTo(ErrorCode.MASTER_UNAVAILABLE);
    assertThat(
            TestWebServer.problem(
                    node.send(node.request("/logs/stream").header("Last-Event-ID", "a b")))
                .code())
        .isEqualTo(ErrorCode.INVALID_EVENT_ID);
    assertThat(TestWebServer.problem(node.get("/logs/stream?ru=x")).code())
        .isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(node.get("/metrics").body()).contains("trainyard_http_streams 0.0");
  }

  @Test
  void theNumberOfStreamsIsLimitedAndFreedWhenAClientDisconnects() throws Exception {
    try (RawHttpClient one = open("/logs/stream", "");
        RawHttpClient two = open("/logs/stream", "")) {
      one.readUntil("retry:");
      two.readUntil("retry:");
      assertThat(TestWebServer.problem(node.get("/logs/stream")).code())
          .isEqualTo(ErrorCode.TOO_MANY_STREAMS);
    }
    await().untilAsserted(() -> assertThat(node.streams.closed).hasSize(2));
    try (RawHttpClient three = open("/logs/stream", "")) {
      three.readUntil("retry:");
    }
  }

  @Test
  void anEndedStreamGivesTheReason() throws Exception {
    try (RawHttpClient client = open("/logs/stream?run=r-1", "Connection: close")) {
      client.readUntil("retry: 2000\n\n");
      subscriber(0).onEvent(new ServerSentEvent("9", null, "{}"));
      subscriber(0).onCompleted("The run has ended.");

      assertThat(client.readAll())
          .containsSubsequence("id: 9", "event: end\ndata: {\"why\":\"The run has ended.\"}");
    }
  }

  @Test
  void aClientThatReturnsWithTheIdOfTheEndStopsReconnecting() throws Exception {
    String id;
    try (RawHttpClient client = open("/logs/stream?run=r-1", "")) {
      client.readUntil("retry: 2000\n\n");
      subscriber(0).onCompleted("The run has ended.");
      id = client.readUntil("event: end\n").replaceFirst("(?s).*id: (\\S+)\nevent: end\n$", "$1");
    }

    HttpRequest.Builder again = node.request("/logs/stream?run=r-1").header("Last-Event-ID", id);
    assertThat(node.send(again).statusCode()).isEqualTo(204);
    assertThat(node.streams.subscriptions).hasSize(1);
    try (RawHttpClient other = open("/logs/stream?run=r-2", "Last-Event-ID: " + id)) {
      other.readUntil("retry: 2000\n\n");
    }
  }

  @Test
  void aHeadRequestOpensNoStream() throws Exception {
    HttpResponse<String> response =
        node.send(node.request("/logs/stream").method("HEAD", BodyPublishers.noBody()));

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Content-Type")).contains("text/event-stream");
    await().untilAsserted(() -> assertThat(node.streams.closed).hasSize(1));
  }

  @Test
  void aSlowClientReceivesTheNumberOfDroppedEvents() throws Exception {
    try (RawHttpClient client = open("/logs/stream", "")) {
      client.readUntil("retry: 2000\n\n");
      String filler = "{\"filler\":\"" + "x".repeat(10_000) + "\"}";
      // More than the queue and the socket buffers hold.
      int sent = 4_000;
      for (int i = 0; i < sent; i++) {
        subscriber(0).onEvent(new ServerSentEvent(Integer.toString(i), null, filler));
      }

      // Several gaps, if the socket's buffers grew while the events were sent.
      long missed = 0;
      long next = 0;
      while (next < sent) {
        String event = client.readUntil("\n\n");
        if (event.contains("event: gap\n")) {
          long gap = Long.parseLong(event.replaceAll("(?s)^.*\"missed\":(\\d+)}.*$", "$1"));
          missed += gap;
          next += gap;
        } else if (!event.contains(": heartbeat")) {
          assertThat(event).contains("id: " + next + "\n");
          next++;
        }
      }
      subscriber(0).onEvent(new ServerSentEvent("after", null, "{\"after\":1}"));
      String after = client.readUntil("{\"after\":1}\n\n");

      assertThat(next).isEqualTo(sent);
      assertThat(missed).isPositive();
      assertThat(after).contains("id: after");
    }
    await()
        .untilAsserted(() ->
            assertThat(node.get("/metrics").body())
                .containsPattern("stream_events_missed_total [1-9]"));
  }

  @Test
  @Tag("long")
  void aSlowClientThatKeepsReadingStaysConnected(@TempDir Path home) throws Exception {
    HttpLimits strict =
        new HttpLimits(
            HttpLimits.DEFAULTS.headersTimeout(),
            HttpLimits.DEFAULTS.keepAliveTimeout(),
            HttpLimits.DEFAULTS.bodyTimeout(),
            HttpLimits.DEFAULTS.maxJsonBytes(),
            HttpLimits.DEFAULTS.maxConnections(),
            Duration.ofMillis(200),
            Duration.ofSeconds(5),
            20_000);
    ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
    try (TestWebServer another = new TestWebServer(home, Role.WORKER, strict);
        RawHttpClient client = open(another, "/logs/stream", "")) {
      client.readUntil("retry: 2000\n\n");
      String filler = "{\"filler\":\"" + "x".repeat(10_000) + "\"}";
      for (int i = 0; i < 10_000; i++) {
        another
            .streams
            .subscribers
            .get(0)
            .onEvent(new ServerSentEvent(Integer.toString(i), null, filler));
      }
      // 100 MB in 12 s, while the socket buffers are always full.
      AtomicLong read = new AtomicLong();
      ScheduledFuture<?> reading =
          pace.scheduleAtFixedRate(
              () -> read.addAndGet(client.skip(800_000)), 0, 100, TimeUnit.MILLISECONDS);

      await().until(() -> reading.isDone() || read.get() >= 95_000_000);

      assertThat(read).hasValueGreaterThanOrEqualTo(95_000_000);
    } finally {
      pace.shutdownNow();
    }
  }

  @Test
  @Tag(TestWebServer.AWAITS_TIMEOUT)
  void aStalledClientIsDisconnected() throws Exception {
    try (RawHttpClient client = open("/logs/stream", "")) {
      client.readUntil("retry: 2000\n\n");
      String filler = "{\"filler\":\"" + "x".repeat(100_000) + "\"}";

      await()
          .untilAsserted(() -> {
            for (int i = 0; i < 50; i++) {
              subscriber(0).onEvent(new ServerSentEvent(Integer.toString(i), null, filler));
            }
            assertThat(node.streams.closed).hasSize(1);
          });
    }
  }

  private RawHttpClient open(String path, String header) throws IOException {
    return open(node, path, header);
  }

  private static RawHttpClient open(TestWebServer node, String path, String header)
      throws IOException {
    return new RawHttpClient(node.port())
        .send(
            "GET "
                + path
                + " HTTP/1.1\r\nHost: localhost:"
                + node.port()
                + "\r\nAuthorization: "
                + node.authorization
                + "\r\n"
                + (header.isEmpty() ? "" : header + "\r\n")
                + "\r\n");
  }

  private Subscriber subscriber(int index) {
    return node.streams.subscribers.get(index);
  }
}
