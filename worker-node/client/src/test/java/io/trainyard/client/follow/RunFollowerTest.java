package io.trainyard.client.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import io.trainyard.client.StubNode;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.client.stream.StreamListener;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RunFollowerTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** Asks for the run at once, and has long time limits for slow computers. */
  private static final RunFollower.Timeouts PATIENCE =
      new RunFollower.Timeouts(Duration.ZERO, MINUTE, MINUTE);

  /** Never asks for the run before the stream ends. */
  private static final RunFollower.Timeouts STREAM_ONLY =
      new RunFollower.Timeouts(MINUTE, MINUTE, MINUTE);

  private static final String BEGINNING =
      """
      retry: 10

      id: 1
      event: state
      data: {"runId":"r","state":"RUNNING","reason":"Learns.","attempt":1,"resumedFrom":0}

      id: 2
      event: metric
      data: {"type":"iteration","runId":"r","attempt":1,"sequence":1,"workerId":"worker-1",
      data: "epoch":1,"epochs":2,"iteration":10,"totalIterations":860,"loss":0.5,
      data: "imagesPerSecond":3000.0,"at":"2026-11-23T21:00:00Z"}

      id: 3
      data: {"nodeId":"worker-1","runId":"r","attempt":1,"sequence":1,"level":"INFO",
      data: "logger":"x","message":"hello","at":"2026-11-23T21:00:00Z"}

      """;
  private static final String LAST =
      """
      id: 9
      event: state
      data: {"runId":"r","state":"SUCCEEDED","reason":"Trained on worker-1.","attempt":1}

      event: end
      data: {"runId":"r","state":"SUCCEEDED"}

      """;

  private final StubNode node = new StubNode();
  private final List<StreamEvent> events = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void deliversTheLastEventsAfterPollingFindsTheEnd() throws Exception {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    node.on(
        "/api/v1/runs/r",
        exchange -> {
          answer(exchange, RunState.SUCCEEDED, "");
          answered.complete(null);
        });
    node.on(
        "/logs/stream",
        exchange -> {
          answered.join();
          send(exchange, LAST);
        });

    try (RunFollower follower = follow(events::add, PATIENCE)) {
      assertThat(follower.awaitEnd().state()).isEqualTo(RunState.SUCCEEDED);
    }

    assertThat(events)
        .hasExactlyElementsOfTypes(
            StreamEvent.Connected.class, StreamEvent.Change.class, StreamEvent.End.class);
  }

  @Test
  void findsTheEndWithoutTheStream() throws Exception {
    node.on("/api/v1/runs/r", exchange -> answer(exchange, RunState.FAILED, ""));
    node.on(
        "/logs/stream",
        exchange -> StubNode.problem(exchange, ErrorCode.TOO_MANY_STREAMS, "too many"));

    try (RunFollower follower =
        follow(events::add, new RunFollower.Timeouts(Duration.ZERO, Duration.ZERO, MINUTE))) {
      assertThat(follower.awaitEnd().state()).isEqualTo(RunState.FAILED);
    }
  }

  @Test
  void waitsForASlowListenerAfterTheEnd() throws Exception {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    succeedAfter(begun);
    node.on("/logs/stream", exchange -> send(exchange, BEGINNING + LAST));
    StreamListener slow =
        event -> {
          if (event instanceof StreamEvent.Point || event instanceof StreamEvent.Log) {
            begun.complete(null);
            new CompletableFuture<Void>().completeOnTimeout(null, 1500, MILLISECONDS).join();
          }
          events.add(event);
        };

    try (RunFollower follower =
        follow(slow, new RunFollower.Timeouts(Duration.ZERO, Duration.ofSeconds(1), MINUTE))) {
      follower.awaitEnd();
    }

    assertThat(events).hasSize(6).last().isInstanceOf(StreamEvent.End.class);
  }

  @Test
  void waitsForTheLastEventsOfASilentStream() throws Exception {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    succeedAfter(begun);
    node.on(
        "/logs/stream",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(BEGINNING.getBytes(UTF_8));
          exchange.getResponseBody().flush();
          begun
              .thenCompose(
                  now -> new CompletableFuture<>().completeOnTimeout(null, 700, MILLISECONDS))
              .join();
          exchange.getResponseBody().write(LAST.getBytes(UTF_8));
          exchange.close();
        });
    StreamListener listener =
        event -> {
          events.add(event);
          if (event instanceof StreamEvent.Log) {
            begun.complete(null);
          }
        };

    try (RunFollower follower =
        follow(listener, new RunFollower.Timeouts(Duration.ZERO, Duration.ZERO, MINUTE))) {
      follower.awaitEnd();
    }

    assertThat(events).hasSize(6).last().isInstanceOf(StreamEvent.End.class);
  }

  @Test
  void asksAgainWhenTheClusterIsBusy() throws Exception {
    AtomicInteger asked = new AtomicInteger();
    node.on(
        "/api/v1/runs/r",
        exchange -> {
          if (asked.incrementAndGet() == 1) {
            StubNode.problem(exchange, ErrorCode.BUSY, "Try again.");
          } else {
            answer(exchange, RunState.SUCCEEDED, "");
          }
        });
    node.on("/logs/stream", exchange -> send(exchange, LAST));

    try (RunFollower follower = follow(events::add, PATIENCE)) {
      assertThat(follower.awaitEnd().state()).isEqualTo(RunState.SUCCEEDED);
    }
  }

  @Test
  void deliversEachEventOnceWhenTheStreamStartsAgain() throws Exception {
    AtomicInteger connections = new AtomicInteger();
    node.on("/api/v1/runs/r", exchange -> answer(exchange, RunState.SUCCEEDED, ""));
    node.on(
        "/logs/stream",
        exchange ->
            send(
                exchange,
                connections.incrementAndGet() == 1
                    ? BEGINNING
                    : "event: reset\ndata: {}\n\n" + BEGINNING + LAST));

    try (RunFollower follower = follow(events::add, STREAM_ONLY)) {
      follower.awaitEnd();
    }

    assertThat(connections).hasValue(2);
    assertThat(events)
        .hasExactlyElementsOfTypes(
            StreamEvent.Connected.class,
            StreamEvent.Change.class,
            StreamEvent.Point.class,
            StreamEvent.Log.class,
            StreamEvent.Disconnected.class,
            StreamEvent.Connected.class,
            StreamEvent.Reset.class,
            StreamEvent.Change.class,
            StreamEvent.End.class);
  }

  @Test
  void deliversEachNewReasonWhyARunIsQueued() throws Exception {
    AtomicInteger asked = new AtomicInteger();
    node.on(
        "/api/v1/runs/r",
        exchange -> answer(exchange, RunState.QUEUED, asked.incrementAndGet() < 3 ? "a" : "b"));
    node.on("/logs/stream", exchange -> exchange.sendResponseHeaders(200, 0));

    try (RunFollower follower = follow(events::add, PATIENCE)) {
      while (asked.get() < 5) {
        assertThat(follower.awaitEnd(Duration.ofMillis(1))).isEmpty();
      }
    }

    assertThat(events)
        .filteredOn(StreamEvent.Change.class::isInstance)
        .extracting(event -> ((StreamEvent.Change) event).change().reason())
        .containsExactly("a", "b");
  }

  @Test
  void failsIfTheStreamIsRefused() {
    node.on(
        "/logs/stream", exchange -> StubNode.problem(exchange, ErrorCode.RUN_NOT_FOUND, "No run"));

    try (RunFollower follower = follow(events::add, STREAM_ONLY)) {
      assertThatThrownBy(follower::awaitEnd).hasMessageContaining("No run");
    }
  }

  @Test
  void failsIfTheListenerFails() {
    node.on("/logs/stream", exchange -> send(exchange, BEGINNING));
    TrainyardException failure = new TrainyardException(ErrorCode.INTERNAL, "cannot print");

    try (RunFollower follower =
        follow(
            event -> {
              throw failure;
            },
            STREAM_ONLY)) {
      assertThatThrownBy(follower::awaitEnd).isSameAs(failure);
    }
  }

  @Test
  void failsIfNoNodeAnswersForTooLong() {
    RunFollower.Timeouts impatience =
        new RunFollower.Timeouts(Duration.ZERO, MINUTE, Duration.ofMillis(1));

    try (RunFollower follower =
        new RunFollower(StubNode.client(StubNode.nowhere()), "r", "", events::add, impatience)) {
      assertThatThrownBy(follower::awaitEnd)
          .isInstanceOfSatisfying(
              TrainyardException.class,
              e -> assertThat(e.code()).isEqualTo(ErrorCode.MASTER_UNAVAILABLE));
    }
  }

  @Test
  void closingWaitsForTheListenerAndDeliversNothingMore() {
    CompletableFuture<Void> interrupted = new CompletableFuture<>();
    node.on("/logs/stream", exchange -> send(exchange, BEGINNING + LAST));
    StreamListener slow =
        event -> {
          events.add(event);
          if (event instanceof StreamEvent.Point) {
            try {
              new CompletableFuture<Void>().get();
            } catch (Exception e) {
              interrupted.complete(null);
            }
          }
        };

    RunFollower follower = follow(slow, STREAM_ONLY);
    await().atMost(MINUTE).until(() -> events.size() == 3);
    follower.close();

    assertThat(interrupted).isCompleted();
    assertThat(events).hasSize(3);
  }

  private RunFollower follow(StreamListener listener, RunFollower.Timeouts timeouts) {
    return new RunFollower(node.client(), "r", "", listener, timeouts);
  }

  private static void answer(HttpExchange exchange, RunState state, String reason)
      throws IOException {
    ObjectNode run = (ObjectNode) Json.tree(Golden.answer(Route.RUN).orElseThrow());
    StubNode.json(exchange, 200, run.put("state", state.name()).put("reason", reason));
  }

  private static void send(HttpExchange exchange, String events) throws IOException {
    StubNode.answer(exchange, 200, "text/event-stream", events.getBytes(UTF_8));
  }

  private void succeedAfter(CompletableFuture<Void> begun) {
    node.on(
        "/api/v1/runs/r",
        exchange -> {
          begun.join();
          answer(exchange, RunState.SUCCEEDED, "");
        });
  }
}
