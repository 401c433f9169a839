package io.trainyard.store.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.store.testing.Samples;
import io.trainyard.store.testing.TestStores;
import io.trainyard.store.testing.WithBothStores;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

@WithBothStores
@SuppressWarnings("NullAway.Init")
class RunHistoryIT {
  private static final Instant NOON = Samples.NOON;

  @Parameter TestStores stores;
  private final String run = UUID.randomUUID().toString();
  private RunHistory history;

  @BeforeEach
  void connect() {
    history = stores.stores().history();
  }

  private Metric point(int attempt, long sequence) {
    return Samples.point(run, attempt, sequence);
  }

  private LogLine line(@Nullable String runId, @Nullable Integer attempt, long sequence) {
    return new LogLine(
        "worker-1", runId, attempt, sequence, "INFO", "a.Logger", "line " + sequence, NOON);
  }

  private List<Metric> metrics() {
    return metrics(MetricPosition.START, Counting.EVERYTHING);
  }

  private List<Metric> metrics(MetricPosition after, Counting counting) {
    List<Metric> metrics = new ArrayList<>();
    history.forEachMetric(run, after, counting, metrics::add);
    return metrics;
  }

  @Test
  void returnsMetricsInOrderEvenIfTheyArriveOutOfOrder() {
    Metric epoch =
        new Metric.Epoch(run, 2, 2, "worker-1", 1, 2, 20, 0.4, null, null, 1.5, 900, NOON, null);

    history.appendMetrics(List.of(point(2, 1), point(1, 2), epoch, point(1, 1))).join();

    assertThat(metrics()).containsExactly(point(1, 1), point(1, 2), point(2, 1), epoch);
  }

  @Test
  void storesARepeatedMetricOnce() {
    List<Metric> many = new ArrayList<>();
    for (long i = 1; i <= 2500; i++) {
      many.add(point(1, i));
    }

    history.appendMetrics(many).join();
    history.appendMetrics(many.subList(1000, 2500)).join();

    assertThat(metrics()).isEqualTo(many);
  }

  @Test
  void readsMoreThanAPageOfMetricsFromAPositionWithoutThoseThatDoNotCount() {
    List<Metric> many = new ArrayList<>();
    for (long i = 1; i <= 12_000; i++) {
      many.add(point(1, i));
    }
    many.add(point(2, 1));
    for (int from = 0; from < many.size(); from += 500) {
      history.appendMetrics(many.subList(from, Math.min(from + 500, many.size()))).join();
    }
    List<Metric> counted = new ArrayList<>(many.subList(7, 5_500));
    counted.add(point(2, 1));

    Counting counting = Counting.EVERYTHING.started(2, 55_000, 0);

    assertThat(metrics(new MetricPosition(1, 7), counting)).isEqualTo(counted);
  }

  @Test
  void keepsOneSampleOfARunUntilItIsRemoved() {
    history.storeSample(run, new byte[] {1});
    history.storeSample(run, new byte[] {2, 3});

    assertThat(history.sample(run)).hasValue(new byte[] {2, 3});

    history.remove(run);

    assertThat(history.sample(run)).isEmpty();
  }

  @Test
  void keepsMediaOnceInTheOrderOfTheirKeysUntilTheRunIsRemoved() {
    List<StoredMedia> all = new ArrayList<>();
    for (int i = 0; i < 3 * MediaTable.PAGE; i++) {
      all.add(new StoredMedia(1, i, new ScriptMedia.Text(i < 30 ? "a" : "ä", i / 3, 5, "t" + i)));
    }
    MediaTable media = history.media();
    media.append(run, all.reversed());
    media.append(run, all.subList(0, 5));
    List<StoredMedia> paged = new ArrayList<>();
    media.forEachPage(run, paged::addAll);

    assertThat(paged).isEqualTo(all);
    assertThat(media.atStep(run, "a", 1)).isEqualTo(all.subList(3, 6));
    assertThat(media.entries(run))
        .hasSameSizeAs(all)
        .endsWith(new MediaTable.Entry("ä", 19, 1, ScriptMedia.Kind.TEXT, 3));
    assertThat(history.runIds()).contains(run);

    history.remove(run);

    assertThat(media.entries(run)).isEmpty();
    assertThat(media.atStep(run, "a", 1)).isEmpty();
  }

  @Test
  void keepsTheLatestRowOfTheIndexOfCurvesUntilTheRunIsRemoved() {
    SeriesTable series = history.table().series();
    SeriesTable.Key head = new SeriesTable.Key(run, "", -1, 0);
    series.write(head, new byte[] {1});
    series.write(head, new byte[] {2});

    assertThat(series.read(head).orElseThrow()).containsExactly(2);
    assertThat(series.read(new SeriesTable.Key(run, "loss", -1, 0))).isEmpty();

    history.remove(run);

    assertThat(series.read(head)).isEmpty();
  }

  @Test
  void returnsTheLastLogLinesOldestFirst() {
    List<LogLine> lines = new ArrayList<>();
    for (long i = 1; i <= 30; i++) {
      lines.add(line(run, 1, i));
    }
    lines.add(line(run, 2, 1));

    history.appendLogs(lines).join();
    LogHistory last = history.logs(run, 5);

    assertThat(last.lines()).isEqualTo(lines.subList(26, 31));
    assertThat(last.complete()).isFalse();
    assertThat(history.logs(run, 31)).isEqualTo(new LogHistory(run, lines, true));
    assertThat(history.lastLines(run, 1, 4)).isEqualTo(lines.subList(26, 30));
    assertThat(history.lastLines(run, 2, 4)).containsExactly(lines.get(30));
    assertThat(history.lastLines(run, 3, 4)).isEmpty();
  }

  @Test
  void passesOnEachLineOfALongLogOnceAndListsItsRun() {
    history.appendLogs(Samples.longLog(run)).join();
    history.appendLogs(Samples.longLog(run).subList(0, 10)).join();

    List<LogLine> lines = Samples.lines(stores.stores(), run);

    assertThat(lines).hasSize(2_600);
    assertThat(Set.copyOf(lines)).isEqualTo(Set.copyOf(Samples.longLog(run)));
    assertThat(history.runIds()).contains(run);
  }

  @Test
  void putsTheLinesOfAHelperBetweenThoseOfTheOwnerByTheirTime() {
    List<LogLine> lines =
        List.of(
            lineOf("owner", 1, 10),
            lineOf("owner", 5, 20),
            lineOf("helper", 2, 30),
            lineOf("owner", 6, 40));
    history.appendLogs(lines).join();

    assertThat(history.logs(run, 10).lines()).isEqualTo(lines);
  }

  private LogLine lineOf(String node, long sequence, long second) {
    return new LogLine(
        node, run, 1, sequence, "INFO", "run", "line", Instant.ofEpochSecond(second));
  }

  @Test
  void skipsLogLinesThatBelongToNoRun() {
    history.appendLogs(List.of(line(null, null, 1), line(run, null, 7))).join();

    assertThat(history.logs(run, 10).lines()).containsExactly(line(run, null, 7));
  }

  @Test
  void deletesTheHistoryOfARemovedRun() {
    history.appendMetrics(List.of(point(1, 1))).join();
    history.appendLogs(List.of(line(run, 1, 1))).join();

    history.remove(run);

    assertThat(metrics()).isEmpty();
    assertThat(history.logs(run, 10)).isEqualTo(new LogHistory(run, List.of(), true));
  }
}
