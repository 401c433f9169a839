package io.trainyard.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.script.ScriptData;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.testing.SampleRecords;
import io.trainyard.store.table.MetricPosition;
import io.trainyard.store.table.MetricStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class SampledMetricsTest {
  private static final int POINTS = 1_000;

  private final Random random = new Random(7);
  private final InMemoryMetrics store = new InMemoryMetrics();
  private final Set<String> removed = new HashSet<>();
  private Counting counting = Counting.EVERYTHING;
  private final SampledMetrics sampled =
      new SampledMetrics(store, run -> counting, removed::contains);

  /** Stores metrics as the archiver does. */
  private void train(int attempt, long resumedFrom, int length) {
    for (int i = 1; i <= length; i++) {
      Metric next = MetricSampleTest.point(attempt, i, resumedFrom + i, random);
      store.metrics.add(next);
      sampled.update(List.of(next));
    }
  }

  @Test
  void readsFewMetricsOfALongRun() {
    train(1, 0, 100_000);
    store.read = 0;

    List<Metric> curve = sampled.read("run", POINTS);

    assertThat(store.read).isLessThan(10_000);
    assertThat(curve).hasSizeBetween(POINTS / 8, POINTS);
    assertThat(curve).startsWith(store.metrics.get(0)).endsWith(store.metrics.get(99_999));
    assertThat(store.samples.get("run")).hasSizeLessThan(1_000_000);
  }

  @Test
  void readsTheLargeBatchesOfAScriptOnceButWaitsAtAGap() {
    LongStream.rangeClosed(1, 30).forEach(this::storeBatch);
    storeBatch(32);
    assertThat(sampled.series("run").sequence()).isEqualTo(32);
    store.metrics.remove(30);
    storeBatch(31);
    storeBatch(32);
    store.read = 0;

    assertThat(sampled.series("run").curves(10).get(0).count()).isEqualTo(32_000);
    assertThat(store.read).isEqualTo(2);
  }

  @Test
  void replacesTheMeansThatVersion070StoredByTheLoggedValues() throws IOException {
    LongStream.rangeClosed(1, 30).forEach(this::storeBatch);
    String means =
        """
        {"groupSize": 1, "end": {"attempt": 1, "sequence": 30}, "groups": [], "epochs": [],
         "series": {"sequence": 30, "step": 30, "curves": {"loss":
           {"buckets": [{"step": 30, "mean": 6.25, "count": 30000}], "bucketSize": 32768, "last": 1}}}}
        """;
    ByteArrayOutputStream stored = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(stored)) {
      gzip.write(means.getBytes(StandardCharsets.UTF_8));
    }
    store.samples.put("run", stored.toByteArray());

    assertThat(sampled.series("run").curve("loss").values()).containsOnly(1.0);
    store.read = 0;
    assertThat(sampled.series("run").curve("loss").count()).isEqualTo(30_000);
    assertThat(store.read).isZero();
  }

  private void storeBatch(long number) {
    List<ScriptPoint> points =
        Collections.nCopies(1_000, new ScriptPoint(number, 0, Map.of("loss", 1.0)));
    store.metrics.add(
        new Metric.Iteration(
            "run",
            1,
            number,
            "laptop",
            1,
            1,
            number,
            number,
            1,
            0,
            Instant.EPOCH,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            new ScriptData(points, null, "loss", null)));
  }

  @Test
  void keepsEveryReportThatCountsApartFromTheCurves() {
    trainWithReports(1, 0, 21_000);
    counting = Counting.EVERYTHING.started(2, 12_100, 0);
    trainWithReports(2, 12_100, 11_000);
    store.read = 0;

    List<Metric.Iteration> reports = sampled.reports("run");

    assertThat(store.read).isLessThan(10_000);
    assertThat(reports)
        .extracting(Metric::iteration)
        .containsExactlyElementsOf(LongStream.rangeClosed(1, 231).mapToObj(i -> i * 100).toList());
    assertThat(reports).filteredOn(report -> report.attempt() == 1).hasSize(121);
    assertThat(sampled.read("run", POINTS))
        .map(Metric.Iteration.class::cast)
        .allMatch(point -> point.network() == null && point.learningRate() != null);
  }

  private void trainWithReports(int attempt, long resumedFrom, int length) {
    for (int i = 1; i <= length; i++) {
      long at = resumedFrom + i;
      NetworkSample sample = at % 100 == 0 ? new NetworkSample(at, List.of()) : null;
      Metric next = MetricSampleTest.report(attempt, i, at, sample, null);
      store.metrics.add(next);
      sampled.update(List.of(next));
    }
  }

  @Test
  void readsALongRunWithoutASampleOnlyOnce() {
    for (int i = 1; i <= 50_000; i++) {
      store.metrics.add(MetricSampleTest.point(1, i, i, random));
    }

    List<Metric> first = sampled.read("run", POINTS);
    store.read = 0;

    assertThat(sampled.read("run", POINTS)).isEqualTo(first);
    assertThat(store.read).isLessThan(1_000);
  }

  @Test
  void showsOnlyWhatCountsAfterARestart() {
    train(1, 0, 24_000);
    counting = counting.started(2, 8_000, 0);
    train(2, 8_000, 12_000);

    List<Metric> curve = sampled.read("run", POINTS);

    assertThat(curve).allMatch(m -> counting.metric(m.attempt(), m.iteration()));
    assertThat(curve.stream().map(Metric::iteration).toList()).isSorted();
    assertThat(curve.getLast().iteration()).isEqualTo(20_000);
  }

  @Test
  void includesMetricsThatBecomeVisibleAfterLaterOnes() {
    train(1, 0, 20_000);
    List<Metric> late = new ArrayList<>(store.metrics.subList(19_500, 19_600));
    Metric highest =
        SampleRecords.iteration("run", 1, 19_551, "w", 1, 9, 19_551, 99, 1e9, 1, late.get(0).at());
    late.set(50, highest);
    store.metrics.subList(19_500, 19_600).clear();
    assertThat(sampled.read("run", POINTS)).doesNotContain(highest);

    store.metrics.addAll(19_500, late);

    assertThat(sampled.read("run", POINTS)).contains(highest);
  }

  @Test
  void replacesAnUnreadableSample() {
    train(1, 0, 20_000);
    List<Metric> before = sampled.read("run", POINTS);
    store.samples.put("run", new byte[] {1, 2, 3});

    assertThat(sampled.read("run", POINTS)).hasSameSizeAs(before);
    assertThat(store.samples.get("run")).hasSizeGreaterThan(1_000);
  }

  @Test
  void leavesNoSampleOfARemovedRun() {
    removed.add("run");

    train(1, 0, 20_000);

    assertThat(store.samples).isEmpty();
  }

  /** The metrics of one run. */
  private static final class InMemoryMetrics implements MetricStore {
    private final List<Metric> metrics = new ArrayList<>();
    private final Map<String, byte[]> samples = new HashMap<>();
    private int read;

    @Override
    public void forEachMetric(
        String runId, MetricPosition after, Counting counting, Consumer<Metric> action) {
      // Searches from the end, as most calls need only the newest metrics.
      int from = metrics.size();
      while (from > 0 && after.isBefore(metrics.get(from - 1))) {
        from--;
      }
      for (Metric metric : metrics.subList(from, metrics.size())) {
        read++;
        if (counting.metric(metric.attempt(), metric.iteration())) {
          action.accept(metric);
        }
      }
    }

    @Override
    public Optional<byte[]> sample(String runId) {
      return Optional.ofNullable(samples.get(runId));
    }

    @Override
    public void storeSample(String runId, byte[] sample) {
      samples.put(runId, sample);
    }

    @Override
    public void deleteSample(String runId) {
      samples.remove(runId);
    }
  }
}
