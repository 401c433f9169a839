package io.trainyard.node.live;

import static org.awaitility.Awaitility.await;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.service.ServerSentEvent;
import io.trainyard.store.testing.TestStores;
import io.trainyard.store.testing.WithBothStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

/** Clients of the live stream of a real log. */
@WithBothStores
@SuppressWarnings("NullAway.Init")
abstract class LiveStreamClients {
  static final Duration SOON = Duration.ofMinutes(3);
  static LiveStreamFixture fixture;

  @Parameter TestStores stores;

  @BeforeParameterizedClassInvocation
  static void start(TestStores stores) throws Exception {
    fixture = LiveStreamFixture.start(stores.emptyLog());
    await().atMost(SOON).until(() -> accepts(null));
  }

  @AfterParameterizedClassInvocation
  static void end() throws Exception {
    fixture.close();
  }

  static void sendTelemetry(String runId, int attempt, int count) {
    for (int i = 1; i <= count; i++) {
      fixture.telemetry.sendLogLine(LiveStreamFixture.line(runId, attempt, i));
      fixture.telemetry.sendMetric(LiveStreamFixture.point(runId, attempt, i));
    }
  }

  private static boolean accepts(@Nullable String runId) {
    try (var _ = fixture.live.subscribe(runId, null, new RecordingSubscriber())) {
      return true;
    } catch (TrainyardException e) {
      return false;
    }
  }

  static RecordingSubscriber listen(@Nullable String runId, @Nullable String id) {
    RecordingSubscriber client = new RecordingSubscriber();
    fixture.live.subscribe(runId, id, client);
    return client;
  }

  /** The given number of events after the id. */
  static List<ServerSentEvent> take(String runId, @Nullable String id, int count) {
    RecordingSubscriber client = new RecordingSubscriber();
    try (var _ = fixture.live.subscribe(runId, id, client)) {
      await().atMost(SOON).until(() -> client.size() >= count);
    }
    return client.events().subList(0, count);
  }

  static ServerSentEvent last(RecordingSubscriber client) {
    List<ServerSentEvent> events = client.events();
    return events.getLast();
  }

  static List<String> names(RecordingSubscriber client) {
    return client.events().stream().map(e -> e.name() == null ? "message" : e.name()).toList();
  }

  static List<String> states(RecordingSubscriber client) {
    return client.named(LiveEventJson.STATE).stream().map(e -> field(e, "state")).toList();
  }

  static List<Long> sequences(RecordingSubscriber client, @Nullable String name) {
    return sequences(client.events(), name);
  }

  static List<Long> sequences(List<ServerSentEvent> events, @Nullable String name) {
    return events.stream()
        .filter(e -> name == null ? e.name() == null : name.equals(e.name()))
        .map(LiveStreamClients::sequence)
        .toList();
  }

  static List<Long> upTo(long last) {
    return LongStream.rangeClosed(1, last).boxed().toList();
  }

  static long sequence(ServerSentEvent event) {
    return Long.parseLong(field(event, "sequence"));
  }

  private static String field(ServerSentEvent event, String name) {
    try {
      return Json.tree(event.json().getBytes(StandardCharsets.UTF_8)).path(name).asText();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
