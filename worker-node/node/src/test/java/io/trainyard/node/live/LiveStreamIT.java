package io.trainyard.node.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.PriorityChanged;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.messaging.KeyPartitioner;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.service.EventStreams.Subscription;
import io.trainyard.node.service.ServerSentEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveStreamIT {
  private static final Duration SOON = Duration.ofSeconds(20);

  @TempDir static Path home;
  private static LiveStreamFixture fixture;

  @BeforeAll
  static void start() throws Exception {
    fixture = LiveStreamFixture.start(home);
    await().atMost(SOON).until(() -> accepts(null));
  }

  @AfterAll
  static void end() throws Exception {
    fixture.close();
  }

  @Test
  void replaysAnEndedRunFromItsStartAndCloses() throws Exception {
    Owner owner = fixture.running("ended");
    sendTelemetry("ended", 1, 700);
    fixture.succeed("ended", owner);

    RecordingSubscriber client = listen("ended", null);

    assertThat(client.closed.get(20, TimeUnit.SECONDS)).contains("ended");
    assertThat(sequences(client, null)).containsExactlyElementsOf(upTo(700));
    assertThat(sequences(client, LiveEventJson.METRIC)).containsExactlyElementsOf(upTo(700));
    assertThat(states(client))
        .containsExactly("QUEUED", "STARTING", "STARTING", "RUNNING", "SUCCEEDED");
    assertThat(names(client)).endsWith("state", "result");
  }

  @Test
  void replaysNothingOfAnotherRunInTheSamePartitions() throws Exception {
    String neighbour =
        Stream.iterate(0, i -> i + 1)
            .map(i -> "neighbour-" + i)
            .filter(id -> StreamScope.of(id).sources().equals(StreamScope.of("own").sources()))
            .findFirst()
            .orElseThrow();
    Owner owner = fixture.running("own");
    fixture.running(neighbour);
    sendTelemetry("own", 1, 3);
    sendTelemetry(neighbour, 1, 5);
    fixture.succeed("own", owner);

    RecordingSubscriber client = listen("own", null);

    client.closed.get(20, TimeUnit.SECONDS);
    assertThat(sequences(client, null)).containsExactlyElementsOf(upTo(3));
    assertThat(sequences(client, LiveEventJson.METRIC)).containsExactlyElementsOf(upTo(3));
  }

  @Test
  void followsARunFromTheQueueToItsEnd() throws Exception {
    fixture.submitted("followed");
    RecordingSubscriber client = listen("followed", null);
    await().atMost(SOON).until(() -> client.size() == 1);
    Owner owner = fixture.attempt("followed", 1, 0);
    sendTelemetry("followed", 1, 50);
    fixture.succeed("followed", owner);

    client.closed.get(20, TimeUnit.SECONDS);

    assertThat(sequences(client, LiveEventJson.METRIC)).containsExactlyElementsOf(upTo(50));
    assertThat(names(client)).endsWith("state", "result");
    RecordingSubscriber again = listen("followed", last(client).id());
    again.closed.get(20, TimeUnit.SECONDS);
    assertThat(again.events()).isEmpty();
  }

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
      id = part.get(part.size() - 1).id();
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

    await().atMost(SOON).until(() -> sequences(client, LiveEventJson.METRIC).size() >= 3);
    assertThat(sequences(client, LiveEventJson.METRIC)).containsExactly(1L, 2L, 3L);
    assertThat(sequences(client, null)).containsExactly(1L, 2L, 3L);
    assertThat(client.named(LiveEventJson.RESET)).isEmpty();
  }

  @Test
  void aStalledClientDoesNotSlowDownOthers() throws Exception {
    fixture.running("busy");
    RecordingSubscriber stalled =
        new RecordingSubscriber() {
          @Override
          public boolean isReady() {
            return size() < 10;
          }
        };
    fixture.live.subscribe("busy", null, stalled);
    List<RecordingSubscriber> good = Stream.generate(RecordingSubscriber::new).limit(5).toList();
    good.forEach(client -> fixture.live.subscribe("busy", null, client));
    int lines = 20_000;
    long began = System.nanoTime();

    for (int i = 1; i <= lines; i++) {
      fixture.telemetry.sendLogLine(LiveStreamFixture.line("busy", 1, i));
      if (i % 2_000 == 0) {
        assertThat(fixture.telemetry.flush(SOON)).isTrue();
      }
    }
    long sent = System.nanoTime();
    await().atMost(SOON).until(() -> good.stream().allMatch(c -> c.named(null).size() == lines));
    long done = System.nanoTime();

    good.forEach(c -> assertThat(sequences(c, null)).containsExactlyElementsOf(upTo(lines)));
    System.out.printf(
        "20,000 lines: sent in %d ms, the last of five clients had all %d ms later%n",
        (sent - began) / 1_000_000, (done - sent) / 1_000_000);
    assertThat(stalled.brokenOff.get(20, TimeUnit.SECONDS)).contains("read nothing");
    assertThat(names(stalled)).hasSize(11).endsWith("gap");
    List<ServerSentEvent> rest = take("busy", last(stalled).id(), lines + 4 - 10);
    List<ServerSentEvent> all = new ArrayList<>(stalled.events().subList(0, 10));
    all.addAll(rest);
    assertThat(sequences(all, null)).containsExactlyElementsOf(upTo(lines));
  }

  @Test
  void aSlowClientLosesNothing() throws Exception {
    fixture.running("slow");
    CountDownLatch open = new CountDownLatch(1);
    RecordingSubscriber slow =
        new RecordingSubscriber() {
          @Override
          public boolean isReady() {
            return open.getCount() == 0;
          }
        };
    fixture.live.subscribe("slow", null, slow);
    sendTelemetry("slow", 1, 3_000);

    open.countDown();

    await().atMost(SOON).until(() -> slow.size() >= 6_004);
    assertThat(sequences(slow, null)).containsExactlyElementsOf(upTo(3_000));
    assertThat(sequences(slow, LiveEventJson.METRIC)).containsExactlyElementsOf(upTo(3_000));
  }

  @Test
  void deliversMetricsQuickly() throws Exception {
    fixture.running("quick");
    List<Long> nanos = new ArrayList<>();
    List<CountDownLatch> arrivals = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      arrivals.add(new CountDownLatch(1));
    }
    RecordingSubscriber client =
        new RecordingSubscriber(
            event -> {
              if (LiveEventJson.METRIC.equals(event.name())) {
                arrivals.get((int) sequence(event) - 1).countDown();
              }
            });
    fixture.live.subscribe("quick", null, client);
    await().atMost(SOON).until(() -> client.size() == 4);

    for (int i = 1; i <= 100; i++) {
      long began = System.nanoTime();
      fixture.telemetry.sendMetric(LiveStreamFixture.point("quick", 1, i));
      assertThat(arrivals.get(i - 1).await(5, TimeUnit.SECONDS)).isTrue();
      nanos.add(System.nanoTime() - began);
    }

    List<Long> sorted = nanos.stream().sorted().toList();
    System.out.printf(
        "metric to subscriber: median %.1f ms, p99 %.1f ms%n",
        sorted.get(50) / 1e6, sorted.get(98) / 1e6);
  }

  @Test
  void omitsEventsOfALostAttemptThatDoNotCount() throws Exception {
    Owner lost = fixture.running("twice");
    sendTelemetry("twice", 1, 20);
    // Lines that reach Kafka after the start of the next attempt do not count.
    assertThat(fixture.telemetry.flush(SOON)).isTrue();
    fixture.append(new CheckpointSaved("twice", 1, lost, new Checkpoint("c", 1, 1, 10, null)));
    fixture.append(new AttemptLost("twice", 1, lost, "WORKER_LOST"));
    fixture.attempt("twice", 2, 10);
    fixture.telemetry.sendLogLine(LiveStreamFixture.line("twice", 1, 21));
    fixture.telemetry.sendMetric(LiveStreamFixture.point("twice", 1, 21));
    for (int i = 11; i <= 15; i++) {
      fixture.telemetry.sendMetric(LiveStreamFixture.point("twice", 2, i));
      fixture.telemetry.sendLogLine(LiveStreamFixture.line("twice", 2, i));
    }

    RecordingSubscriber client = listen("twice", null);

    await()
        .atMost(SOON)
        .until(
            () ->
                client.named(null).size() == 25 && client.named(LiveEventJson.METRIC).size() == 15);
    assertThat(sequences(client, LiveEventJson.METRIC)).containsExactlyElementsOf(upTo(15));
    assertThat(sequences(client, null))
        .containsExactlyElementsOf(
            LongStream.concat(LongStream.rangeClosed(1, 20), LongStream.rangeClosed(11, 15))
                .boxed()
                .toList());
  }

  @Test
  void theClusterStreamStartsNowAndCanBeResumed() throws Exception {
    fixture.running("cluster-a");
    sendTelemetry("cluster-a", 1, 3);
    fixture.telemetry.flush(SOON);
    RecordingSubscriber first = new RecordingSubscriber();
    try (Subscription unused = fixture.live.subscribe(null, null, first)) {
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
  void reportsAGapForRecordsThatKafkaHasDeleted() throws Exception {
    fixture.running("old");
    sendTelemetry("old", 1, 40);
    fixture.telemetry.flush(SOON);
    int partition = KeyPartitioner.partitionOf(Topics.LOGS, "old");
    TopicPartition logs = new TopicPartition(Topics.LOGS.topicName(), partition);
    long keep = fixture.telemetry.logsPosition("old").offset() - 10;
    try (Admin admin = fixture.kafka.clients().admin("delete")) {
      admin.deleteRecords(Map.of(logs, RecordsToDelete.beforeOffset(keep))).all().get();
    }
    replaceRecentEvents();

    double before = declared(LiveEventJson.GAP);
    RecordingSubscriber client = listen("old", null);

    await().atMost(SOON).until(() -> client.named(null).size() == 10);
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
    fixture.append(new CancelRequested("changed"));
    RecordingSubscriber first = new RecordingSubscriber();
    String id;
    try (Subscription unused = fixture.live.subscribe(null, null, first)) {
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
    assertThat(ofEnded.closed.get(20, TimeUnit.SECONDS)).contains("ended");
    assertThat(states(ofEnded)).containsExactly("CANCELLED");
  }

  /** The node sends the latest 8,192 events without Kafka. */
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

  private static void sendTelemetry(String runId, int attempt, int count) {
    for (int i = 1; i <= count; i++) {
      fixture.telemetry.sendLogLine(LiveStreamFixture.line(runId, attempt, i));
      fixture.telemetry.sendMetric(LiveStreamFixture.point(runId, attempt, i));
    }
  }

  private static boolean accepts(@Nullable String runId) {
    try (Subscription unused = fixture.live.subscribe(runId, null, new RecordingSubscriber())) {
      return true;
    } catch (TrainyardException e) {
      return false;
    }
  }

  private static RecordingSubscriber listen(@Nullable String runId, @Nullable String id) {
    RecordingSubscriber client = new RecordingSubscriber();
    fixture.live.subscribe(runId, id, client);
    return client;
  }

  /** The given number of events after the id. */
  private static List<ServerSentEvent> take(String runId, @Nullable String id, int count) {
    RecordingSubscriber client = new RecordingSubscriber();
    try (Subscription unused = fixture.live.subscribe(runId, id, client)) {
      await().atMost(SOON).until(() -> client.size() >= count);
    }
    return client.events().subList(0, count);
  }

  private static ServerSentEvent last(RecordingSubscriber client) {
    List<ServerSentEvent> events = client.events();
    return events.get(events.size() - 1);
  }

  private static List<String> names(RecordingSubscriber client) {
    return client.events().stream().map(e -> e.name() == null ? "message" : e.name()).toList();
  }

  private static List<String> states(RecordingSubscriber client) {
    return client.named(LiveEventJson.STATE).stream().map(e -> field(e, "state")).toList();
  }

  private static List<Long> sequences(RecordingSubscriber client, @Nullable String name) {
    return sequences(client.events(), name);
  }

  private static List<Long> sequences(List<ServerSentEvent> events, @Nullable String name) {
    return events.stream()
        .filter(e -> name == null ? e.name() == null : name.equals(e.name()))
        .map(LiveStreamIT::sequence)
        .toList();
  }

  private static List<Long> upTo(long last) {
    return LongStream.rangeClosed(1, last).boxed().toList();
  }

  private static boolean is(ServerSentEvent event, long sequence) {
    return sequence(event) == sequence;
  }

  private static long sequence(ServerSentEvent event) {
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
