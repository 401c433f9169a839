package io.trainyard.desktop.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.KafkaClientSettings;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Role;
import io.trainyard.contract.telemetry.LiveDataStart;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.live.FeedStatus.Source;
import io.trainyard.desktop.live.RunDataReader.Location;
import io.trainyard.desktop.page.SampleRecords;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.SampleScripts;
import io.trainyard.desktop.page.run.TestMaster;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A feed with a master over HTTP and brokers that answer when the test allows it. */
@Timeout(120)
class RunFeedTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String RUN = "/api/v1/runs/r";

  /** Far behind the first metric of the run. */
  private static final LiveDataStart END =
      new LiveDataStart(
          new StreamPosition(2, 1_000_000), new StreamPosition(2, 2_000_000), "1-a-b");

  private final TestMaster master = new TestMaster();
  private final BlockingQueue<HttpExchange> streams = master.streams("/logs/stream");
  private final Brokers brokers = new Brokers();
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final List<FeedStatus> statuses = new CopyOnWriteArrayList<>();
  private volatile TrainyardClient client = master.client();
  private volatile Object view = "";
  private volatile RunView run = SampleRuns.run("r", RunState.RUNNING);
  private volatile Person me = ClusterSnapshot.HOST.person();
  private final RunFeed feed =
      new RunFeed(
          () -> this.client,
          "r",
          new FeedDeduplicator(new RecordingListener(), statuses::add, Clock.systemUTC()),
          brokers::at,
          Duration.ofMillis(1));

  private volatile Object history = new MetricHistory("r", 0, points(1, 3), null);

  @BeforeEach
  void serve() throws IOException {
    view = Json.tree(Golden.answer(Route.CLUSTER).orElseThrow());
    master
        .onEach(RUN, () -> run)
        .onEach(RUN + "/metrics", () -> history)
        .on(RUN + "/logs", new LogHistory("r", List.of(), true))
        .on("/api/v1/kafka/client", new KafkaClientSettings(Map.of()))
        .onEach(Route.ME.path(), () -> me)
        .onEach("/api/v1/cluster", () -> view);
  }

  @AfterEach
  void stop() {
    feed.close();
    master.close();
  }

  @Test
  void staysOnTheMastersStreamWhileBrokersAreUnreachable() throws Exception {
    feed.start();
    HttpExchange stream = streams.take();
    send(stream, points(1, 4));
    int before = brokers.attempts.get();
    await().atMost(LIMIT).until(() -> brokers.attempts.get() > before + 2);

    send(stream, points(5, 5));

    await().atMost(LIMIT).until(() -> received.equals(List.of("1", "2", "3", "4", "5")));
    assertThat(streams).isEmpty();
  }

  @Test
  void switchesToTheBrokersWithoutLosingOrRepeatingAPoint() throws Exception {
    feed.start();
    send(streams.take(), points(1, 4));
    await().atMost(LIMIT).until(() -> received.size() == 4);

    brokers.batches.add(points(1, 2));
    brokers.batches.add(points(3, 5));
    brokers.answer = true;

    await().atMost(LIMIT).until(() -> received.size() == 5);
    assertThat(received).containsExactly("1", "2", "3", "4", "5");
    assertThat(statuses).last().extracting(FeedStatus::source).isEqualTo(Source.KAFKA);
  }

  @Test
  void readsFromTheBrokersAfterASwitchFromTheEmbeddedMode() throws Exception {
    ObjectNode cluster = (ObjectNode) view;
    view = cluster.deepCopy().set("kafka", cluster.arrayNode());
    brokers.answer = true;
    feed.start();
    send(streams.take(), points(1, 4));
    await().atMost(LIMIT).until(() -> received.size() == 4);
    assertThat(brokers.attempts).hasValue(0);

    brokers.batches.add(points(3, 5));
    view = cluster;
    client = master.client();

    await().atMost(LIMIT).until(() -> received.size() == 5);
    assertThat(received).containsExactly("1", "2", "3", "4", "5");
    assertThat(statuses).last().extracting(FeedStatus::source).isEqualTo(Source.KAFKA);
  }

  @Test
  void loadsMissedPointsBeforeNewerOnes() throws Exception {
    feed.start();
    HttpExchange stream = streams.take();
    await().atMost(LIMIT).until(() -> received.size() == 3);

    write(stream, "event: gap\ndata: {}\n\n" + text(points(6, 6)));

    await().atMost(LIMIT).until(() -> received.size() == 8);
    assertThat(received).containsExactly("1", "2", "3", "reset", "1", "2", "3", "6");
    assertThat(master.query(RUN + "/metrics")).isEqualTo("points=10000");
    assertThat(streams).isEmpty();
  }

  @Test
  void followsTheBrokersFromTheEndOfTheHistory() {
    history = new MetricHistory("r", 2, points(1, 3), END);
    brokers.answer = true;
    brokers.batches.add(points(3, 5));

    feed.start();

    await().atMost(LIMIT).until(() -> received.size() == 6);
    assertThat(received).containsExactly("1", "2", "3", "3", "4", "5");
    assertThat(brokers.locations)
        .singleElement()
        .satisfies(location -> {
          assertThat(location.metrics()).isEqualTo(END.metrics());
          assertThat(location.logs()).isEqualTo(END.logs());
        });
  }

  @Test
  void aPersonGetsTheMastersStreamAndAsksForNoLoginToTheBrokers() throws Exception {
    me = new Person("alice", Role.ADMIN, null, null, List.of());

    feed.start();

    assertThat(streams.poll(LIMIT.toSeconds(), TimeUnit.SECONDS)).isNotNull();
    assertThat(master.requests()).noneMatch(request -> request.contains("kafka"));
  }

  @Test
  void followsTheMastersStreamFromTheEndOfTheHistory() throws Exception {
    history = new MetricHistory("r", 2, points(1, 3), END);

    feed.start();

    assertThat(streams.take().getRequestHeaders().getFirst("Last-Event-ID"))
        .isEqualTo(END.eventId());
  }

  @Test
  void completesTheCurvesWhenTheHistoryBecomesAvailable() {
    history = Problem.of(ErrorCode.CASSANDRA_UNAVAILABLE, "test", null, null);
    brokers.answer = true;
    brokers.batches.add(points(4, 5));
    feed.start();
    await().atMost(LIMIT).until(() -> received.equals(List.of("4", "5")));

    history = new MetricHistory("r", 2, points(1, 5), END);

    await().atMost(LIMIT).until(() -> received.size() == 8);
    assertThat(received).containsExactly("4", "5", "reset", "1", "2", "3", "4", "5");
    await()
        .atMost(LIMIT)
        .until(
            () -> brokers.locations.get(brokers.locations.size() - 1).metrics(),
            END.metrics()::equals);
  }

  @Test
  void loadsTheCurvesOfAScriptAfterTheEndOfItsHistoryIsKnown() {
    run = SampleScripts.run("r", RunState.SUCCEEDED);
    master.on(RUN + "/series", SampleScripts.series(3, 1.0));

    feed.start();

    await().atMost(LIMIT).until(() -> received.equals(List.of("series 3", "1", "2", "3")));
    assertThat(master.requests())
        .containsSubsequence("GET " + RUN + "/metrics", "GET " + RUN + "/series");
  }

  private static List<Metric> points(long from, long to) {
    return LongStream.rangeClosed(from, to)
        .<Metric>mapToObj(
            i -> SampleRecords.iteration("r", 1, i, "w", 1, 1, i, 9, 1, 1, Instant.EPOCH))
        .toList();
  }

  private static void send(HttpExchange stream, List<Metric> points) throws IOException {
    write(stream, text(points));
  }

  private static String text(List<Metric> points) {
    StringBuilder text = new StringBuilder();
    points.forEach(p -> text.append("event: metric\ndata: " + Json.text(p) + "\n\n"));
    return text.toString();
  }

  private static void write(HttpExchange stream, String events) throws IOException {
    stream.getResponseBody().write(events.getBytes(UTF_8));
    stream.getResponseBody().flush();
  }

  /** Brokers that do not answer until {@code answer} is set. */
  private static final class Brokers implements RunDataReader {
    final AtomicInteger attempts = new AtomicInteger();
    final List<Location> locations = new CopyOnWriteArrayList<>();
    final BlockingQueue<List<Metric>> batches = new LinkedBlockingQueue<>();
    volatile boolean answer;

    RunDataReader at(Location location) {
      locations.add(location);
      return this;
    }

    @Override
    public void seekToStart(Duration limit) {
      attempts.incrementAndGet();
      if (!answer) {
        throw new TimeoutException("silent");
      }
    }

    @Override
    public Batch poll(Duration limit) {
      List<Metric> next = batches.poll();
      return new Batch(next == null ? List.of() : next, List.of());
    }

    @Override
    public boolean isAtEnd() {
      return batches.isEmpty();
    }

    @Override
    public void wakeUp() {
      // Never waits.
    }

    @Override
    public void close() {
      // Holds nothing.
    }
  }

  private final class RecordingListener implements FeedListener {
    @Override
    public void metrics(List<Metric> points) {
      points.forEach(point -> received.add(String.valueOf(point.sequence())));
    }

    @Override
    public void logs(List<LogLine> lines) {
      throw new AssertionError("unexpected log line");
    }

    @Override
    public void series(RunSeries series, List<Metric> history) {
      received.add("series " + series.sequence());
    }

    @Override
    public void reset() {
      received.add("reset");
    }
  }
}
