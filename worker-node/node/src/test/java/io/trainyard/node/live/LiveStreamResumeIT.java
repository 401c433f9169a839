package io.trainyard.node.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.PriorityChanged;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.service.ServerSentEvent;
import io.trainyard.store.log.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Streams that go on from an id, and the gaps that they report. */
class LiveStreamResumeIT extends LiveStreamClients {
  @Test
  void neitherLosesNorRepeatsEventsOverFiftyReconnects() throws Exception {
    fixture.running("resumed");
    Random random = new Random(7);
    String id = null;
    List<ServerSentEvent> seen = new ArrayList<>();
    for (int round = 0; round < 50; round++) {
      int wanted = 1 + random.nextInt(60);
      for (int i = 1; i <= 30; i++) {
        fixture.telemetry.sendLogLine(LiveStreamFixture.line("resumed", 1, round * 30L + i));
        fixture.telemetry.sendMetric(LiveStreamFixture.point("resumed", 1, round * 30L + i));
      }
      List<ServerSentEvent> part = take("resumed", id, wanted);
      seen.addAll(part);
      id = part.getLast().id();
    }
    int missing = 4 + 2 * 1_500 - seen.size();
    seen.addAll(take("resumed", id, missing));

    assertThat(sequences(seen, null)).containsExactlyElementsOf(upTo(1_500));
    assertThat(sequences(seen, LiveEventJson.METRIC)).containsExactlyElementsOf(upTo(1_500));
    assertThat(seen).hasSize(3_004).extracting(ServerSentEvent::id).doesNotHaveDuplicates();
  }

  @Test
  void continuesAfterTheHistoryOfARun() throws Exception {
    fixture.running("long");
    sendTelemetry("long", 1, 60);
    fixture.telemetry.flush(SOON);
    long metrics = fixture.telemetry.metricsPosition("long").offset();
    long logs = fixture.telemetry.logsPosition("long").offset();
    sendTelemetry("long", 2, 3);

    String id = fixture.live.eventIdAt("long", metrics, logs).orElseThrow();
    RecordingSubscriber client = listen("long", id);

    await()
        .atMost(SOON)
        .until(
            () -> client.named(LiveEventJson.METRIC).size() >= 3 && client.named(null).size() >= 3);
    assertThat(sequences(client, LiveEventJson.METRIC)).containsExactly(1L, 2L, 3L);
    assertThat(sequences(client, null)).containsExactly(1L, 2L, 3L);
    assertThat(client.named(LiveEventJson.RESET)).isEmpty();
  }

  @Test
  void theClusterStreamStartsNowAndCanBeResumed() throws Exception {
    fixture.running("cluster-a");
    sendTelemetry("cluster-a", 1, 3);
    fixture.telemetry.flush(SOON);
    RecordingSubscriber first = new RecordingSubscriber();
    try (var _ = fixture.live.subscribe(null, null, first)) {
      fixture.telemetry.sendLogLine(LiveStreamFixture.line("cluster-a", 1, 4));
      await().atMost(SOON).until(() -> first.named(null).stream().anyMatch(e -> is(e, 4)));
    }
    fixture.submitted("cluster-b");
    fixture.telemetry.sendLogLine(LiveStreamFixture.line("cluster-a", 1, 5));

    RecordingSubscriber second = listen(null, last(first).id());

    await()
        .atMost(SOON)
        .until(
            () -> !states(second).isEmpty() && second.named(null).stream().anyMatch(e -> is(e, 5)));
    assertThat(states(second)).containsExactly("QUEUED");
    assertThat(sequences(second, null)).containsExactly(5L);
  }

  @Test
  void rejectsInvalidIdsAndStartsAgainForForeignOnes() throws Exception {
    fixture.running("mine");
    fixture.running("other");
    sendTelemetry("mine", 1, 5);
    ServerSentEvent foreign = take("other", null, 4).get(3);
    for (String forged : List.of("", "x", "1-zz-0", "1-00000000-" + "z".repeat(400), "2-0-0\n")) {
      assertThatThrownBy(() -> listen("mine", forged))
          .isInstanceOf(TrainyardException.class)
          .hasFieldOrPropertyWithValue("problem.code.status", 400);
    }
    assertThatThrownBy(() -> listen("no-such-run", null)).isInstanceOf(TrainyardException.class);
    String[] own = take("mine", null, 4).get(3).id().split("-", -1);
    String ahead = own[0] + "-" + own[1] + "-1.zzzzzzzz.zzzzzzzz";

    for (String id : List.of(foreign.id(), ahead, own[0] + "-" + own[1] + "-1")) {
      RecordingSubscriber client = listen("mine", id);
      await().atMost(SOON).until(() -> client.named(null).size() == 5);
      assertThat(names(client)).startsWith("reset").containsOnlyOnce("reset");
      assertThat(sequences(client, null)).containsExactlyElementsOf(upTo(5));
    }
  }

  @Test
  void reportsAGapForRecordsThatTheLogHasDeleted() throws Exception {
    fixture.running("old");
    sendTelemetry("old", 1, 40);
    fixture.telemetry.flush(SOON);
    long keep = fixture.telemetry.logsPosition("old").offset() - 10;
    stores.deleteBefore(Partition.ofKey(Topics.LOGS, "old"), keep);
    replaceRecentEvents();

    double before = declared(LiveEventJson.GAP);
    RecordingSubscriber client = listen("old", null);

    await()
        .atMost(SOON)
        .until(() ->
            client.named(null).size() == 10 && client.named(LiveEventJson.METRIC).size() >= 40);
    assertThat(client.first(LiveEventJson.GAP)).isPresent();
    assertThat(declared(LiveEventJson.GAP)).isEqualTo(before + 1);
    assertThat(client.first(LiveEventJson.GAP).orElseThrow().json())
        .contains("\"to\":" + keep)
        .contains(Topics.LOGS.topicName());
    assertThat(sequences(client, LiveEventJson.METRIC)).hasSize(40);
  }

  @Test
  void reportsAGapForStateChangesThatTheNodeNoLongerKeeps() throws Exception {
    fixture.submitted("changed");
    fixture.append(new CancelRequested("changed", null, null));
    RecordingSubscriber first = new RecordingSubscriber();
    String id;
    try (var _ = fixture.live.subscribe(null, null, first)) {
      fixture.submitted("prioritized");
      await().atMost(SOON).until(() -> !states(first).isEmpty());
      id = last(first).id();
    }
    for (int sent = 0; sent <= RecentStateChanges.MAX_EVENTS; sent += 1_000) {
      Stream.generate(() -> fixture.journal.append(new PriorityChanged("prioritized", 1)))
          .limit(1_000)
          .toList()
          .forEach(CompletableFuture::join);
    }

    RecordingSubscriber resumed = listen(null, id);
    await().atMost(SOON).until(() -> resumed.first(LiveEventJson.GAP).isPresent());
    assertThat(names(resumed)).startsWith("gap");
    RecordingSubscriber ofEnded = listen("changed", null);
    assertThat(ofEnded.closed.get(SOON.toSeconds(), TimeUnit.SECONDS)).contains("ended");
    assertThat(states(ofEnded)).containsExactly("CANCELLED");
  }

  /** The node sends the latest 8,192 events without the log. */
  private static void replaceRecentEvents() throws Exception {
    fixture.running("busier");
    for (int sent = 0; sent < 9_000; sent += 3_000) {
      sendTelemetry("busier", 1, 1_500);
      assertThat(fixture.telemetry.flush(SOON)).isTrue();
    }
    assertThat(take("busier", null, 9_000)).hasSize(9_000);
  }

  private static double declared(String event) {
    return fixture.meters.counter(MetricNames.LIVE_DECLARED, MetricNames.EVENT, event).count();
  }

  private static boolean is(ServerSentEvent event, long sequence) {
    return sequence(event) == sequence;
  }
}
