package io.trainyard.client.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.StubNode;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.run.RunState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class EventStreamTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String STATE =
      """
      id: 5
      event: state
      data: {"runId":"r","state":"RUNNING","reason":"learns","attempt":1}

      """;
  private static final String LOG =
      """
      id: 6
      data: {"nodeId":"worker-1","runId":"r","attempt":1,"sequence":1,"level":"INFO",
      data: "logger":"x","message":"hello","at":"2026-01-01T00:00:00Z"}

      """;
  private static final String END =
      "id: 7\nevent: end\ndata: {\"runId\":\"r\",\"state\":\"SUCCEEDED\"}\n\n";

  private final StubNode node = new StubNode();
  private final List<StreamEvent> received = new CopyOnWriteArrayList<>();
  private final List<String> resumedFrom = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void readsEventsInOrderAndStopsAtTheEnd() throws InterruptedException {
    node.on("/logs/stream", exchange -> send(exchange, STATE + ": beat\n\n" + LOG + END));

    try (EventStream stream = open()) {
      assertThat(stream.awaitEnd(LIMIT)).isTrue();
    }

    assertThat(received)
        .hasExactlyElementsOfTypes(
            StreamEvent.Connected.class,
            StreamEvent.Change.class,
            StreamEvent.Log.class,
            StreamEvent.End.class);
    assertThat(received.get(1))
        .isEqualTo(
            new StreamEvent.Change(
                new RunChange("r", RunState.RUNNING, "learns", 1, null, null, null, null)));
  }

  @Test
  void resumesAfterTheLastEventWhenTheConnectionBreaks() throws InterruptedException {
    node.on("/logs/stream", exchange -> send(exchange, resumedFrom.isEmpty() ? STATE : LOG + END));

    try (EventStream stream = open()) {
      assertThat(stream.awaitEnd(LIMIT)).isTrue();
    }

    assertThat(resumedFrom).containsExactly("", "5");
    assertThat(received).hasAtLeastOneElementOfType(StreamEvent.Disconnected.class);
    assertThat(received).last().isInstanceOf(StreamEvent.End.class);
  }

  @Test
  void reconnectsWhenTheConnectionStalls() throws InterruptedException {
    node.on(
        "/logs/stream",
        exchange -> {
          if (resumedFrom.isEmpty()) {
            begin(exchange);
            write(exchange, STATE);
          } else {
            send(exchange, END);
          }
        });

    try (EventStream stream = open(Duration.ofSeconds(2))) {
      assertThat(stream.awaitEnd(LIMIT)).isTrue();
    }

    assertThat(received)
        .filteredOn(StreamEvent.Disconnected.class::isInstance)
        .first()
        .asString()
        .contains("no data arrived");
  }

  @Test
  void heartbeatsAreNotEvents() throws Exception {
    BlockingQueue<HttpExchange> connections = new LinkedBlockingQueue<>();
    node.on(
        "/logs/stream",
        exchange -> {
          begin(exchange);
          connections.add(exchange);
        });

    try (EventStream stream = open()) {
      HttpExchange server = connections.take();
      for (int beat = 0; beat < 3; beat++) {
        write(server, ": beat\n\n");
      }
      write(server, END);
      server.close();
      assertThat(stream.awaitEnd(LIMIT)).isTrue();
    }

    assertThat(received)
        .hasExactlyElementsOfTypes(StreamEvent.Connected.class, StreamEvent.End.class);
  }

  @Test
  void startsFromTheBeginningWhenTheServerRejectsTheEventId() throws InterruptedException {
    node.on(
        "/logs/stream",
        exchange -> {
          if (resumedFrom.isEmpty()) {
            send(exchange, STATE);
          } else if (resumedFrom.size() == 1) {
            remember(exchange);
            StubNode.problem(exchange, ErrorCode.INVALID_EVENT_ID, "not of this stream");
          } else {
            send(exchange, END);
          }
        });

    try (EventStream stream = open()) {
      assertThat(stream.awaitEnd(LIMIT)).isTrue();
    }

    assertThat(resumedFrom).containsExactly("", "5", "");
    assertThat(received).hasAtLeastOneElementOfType(StreamEvent.Reset.class);
  }

  @Test
  void retriesWhenTheServerIsBusyAndStopsWhenTheRunIsUnknown() throws InterruptedException {
    node.on(
        "/logs/stream",
        exchange -> {
          boolean first = resumedFrom.isEmpty();
          remember(exchange);
          StubNode.problem(
              exchange,
              first ? ErrorCode.TOO_MANY_STREAMS : ErrorCode.RUN_NOT_FOUND,
              first ? "too many" : "There is no run r.");
        });

    try (EventStream stream = open()) {
      assertThat(stream.awaitEnd(LIMIT)).isTrue();
    }

    assertThat(received)
        .hasExactlyElementsOfTypes(StreamEvent.Disconnected.class, StreamEvent.Refused.class);
    assertThat(((StreamEvent.Refused) received.get(1)).why().code())
        .isEqualTo(ErrorCode.RUN_NOT_FOUND);
  }

  @Test
  void endsItsThreadWhenClosed() throws InterruptedException {
    node.on(
        "/logs/stream",
        exchange -> {
          begin(exchange);
          write(exchange, STATE);
        });
    EventStream stream = open();
    await().atMost(LIMIT).until(() -> received.size() == 2);

    stream.close();

    assertThat(stream.awaitEnd(LIMIT)).isTrue();
    assertThat(received).hasSize(2);
  }

  private EventStream open() {
    return open(LIMIT);
  }

  private EventStream open(Duration stallTimeout) {
    ClientConfig config = ClientConfig.of(List.of(node.address()), "secret");
    var timing = new ReconnectTiming(stallTimeout, Duration.ofMillis(10), Duration.ofMillis(50));
    return new EventStream(new Calls(config, address -> {}), "r", received::add, "", timing)
        .start();
  }

  private void send(HttpExchange exchange, String events) throws IOException {
    begin(exchange);
    write(exchange, events);
    exchange.close();
  }

  private void begin(HttpExchange exchange) throws IOException {
    remember(exchange);
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
    exchange.sendResponseHeaders(200, 0);
    // The server of Java 25 sends the headers only with the first flush.
    exchange.getResponseBody().flush();
  }

  private void remember(HttpExchange exchange) {
    String id = exchange.getRequestHeaders().getFirst("Last-Event-ID");
    resumedFrom.add(id == null ? "" : id);
  }

  private static void write(HttpExchange exchange, String events) throws IOException {
    exchange.getResponseBody().write(events.getBytes(UTF_8));
    exchange.getResponseBody().flush();
  }
}
