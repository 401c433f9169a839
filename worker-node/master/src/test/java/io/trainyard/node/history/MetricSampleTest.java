package io.trainyard.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.testing.SampleRecords;
import io.trainyard.store.table.MetricPosition;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricSampleTest {
  private static final Instant AT = Instant.parse("2026-11-23T12:00:00Z");
  private static final int STORED = 400;

  static Metric.Iteration point(int attempt, long sequence, long iteration, Random random) {
    return SampleRecords.iteration(
        "run", attempt, sequence, "w", 1, 9, iteration, 99, next(random), next(random), AT);
  }

  static Metric.Iteration report(
      int attempt,
      long sequence,
      long iteration,
      @Nullable NetworkSample sample,
      @Nullable List<Finding> findings) {
    return new Metric.Iteration(
        "run", attempt, sequence, "w", 1, 9, iteration, 99, 1, 1, AT, null, null, null, null, 0.01,
        sample, findings, null);
  }

  private static double next(Random random) {
    return random.nextInt(100) == 0 ? random.nextDouble() * 1000 : random.nextDouble();
  }

  private static Metric epoch(int attempt, long sequence, long iteration) {
    return new Metric.Epoch(
        "run", attempt, sequence, "w", 1, 9, iteration, 1, 1.0, 0.5, 1, 9, AT, null);
  }

  /** An attempt that starts after an iteration, with an epoch after every 100 points. */
  private static List<Metric> attempt(int number, long from, int length, Random random) {
    List<Metric> metrics = new ArrayList<>();
    for (int i = 1; i <= length; i++) {
      metrics.add(i % 100 == 0 ? epoch(number, i, from + i) : point(number, i, from + i, random));
    }
    return metrics;
  }

  private static MetricSample sampleOf(List<Metric> metrics) {
    MetricSample sample = new MetricSample(STORED);
    metrics.forEach(sample::add);
    return sample;
  }

  private static List<Metric.Iteration> points(List<Metric> metrics) {
    return metrics.stream()
        .filter(Metric.Iteration.class::isInstance)
        .map(Metric.Iteration.class::cast)
        .toList();
  }

  /** Checks what a chart needs: all epochs, the ends of the curves and their extremes. */
  private static void assertLooksLike(List<Metric> sample, List<Metric> all, int max) {
    List<Metric.Iteration> points = points(all);
    assertThat(points(sample)).hasSizeBetween(Math.min(points.size(), max / 8), max);
    assertThat(all).containsSubsequence(sample);
    assertThat(sample)
        .containsAll(all.stream().filter(Metric.Epoch.class::isInstance).toList())
        .contains(points.get(0), points.getLast());
    for (Comparator<Metric.Iteration> curve :
        List.of(
            Comparator.comparingDouble(Metric.Iteration::loss),
            Comparator.comparingDouble(Metric.Iteration::imagesPerSecond))) {
      assertThat(sample)
          .contains(
              points.stream().min(curve).orElseThrow(), points.stream().max(curve).orElseThrow());
    }
  }

  @Test
  void cutsOffTheReportsOfAnImportedRunButKeepsItsCurve() throws IOException {
    LayerStatistics layer =
        new LayerStatistics("x".repeat(100_000), 1.0, null, null, null, null, null);
    MetricSample sample = new MetricSample(STORED);
    for (int i = 1; i <= 200; i++) {
      sample.add(report(1, i, i, new NetworkSample(i, List.of(layer)), null));
      if (i % 50 == 0) {
        sample = MetricSample.read(sample.toBytes(), STORED);
      }
    }

    assertThat(sample.reports()).hasSizeBetween(80, 85);
    assertThat(sample.metrics(STORED)).hasSize(200);
  }

  @Test
  void keepsEverythingOfAShortRun() {
    List<Metric> all = attempt(1, 0, 350, new Random(1));

    assertThat(sampleOf(all).metrics(STORED)).isEqualTo(all);
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 1_000, 7_777, 60_000})
  void keepsTheShapeOfTheCurvesOfALongRun(int length) {
    List<Metric> all = attempt(1, 0, length, new Random(length));
    MetricSample sample = sampleOf(all);

    assertLooksLike(sample.metrics(STORED), all, STORED);
    assertLooksLike(sample.metrics(50), all, 50);
    assertLooksLike(sample.metrics(10), all, 10);
  }

  @Test
  void keepsExtremesOfEachPartOfTheRun() {
    Random random = new Random(5);
    List<Metric> all = new ArrayList<>();
    for (int i = 1; i <= 10_000; i++) {
      double loss = i % 1_000 == 500 ? 9 : 0.5;
      all.add(SampleRecords.iteration("run", 1, i, "w", 1, 9, i, 99, loss, next(random), AT));
    }

    List<Metric.Iteration> kept = points(sampleOf(all).metrics(STORED));

    assertThat(kept.stream().filter(point -> point.loss() == 9).map(Metric.Iteration::iteration))
        .containsExactly(500L, 1500L, 2500L, 3500L, 4500L, 5500L, 6500L, 7500L, 8500L, 9500L);
  }

  @Test
  void continuesAfterItWasStored() throws Exception {
    List<Metric> all = attempt(1, 0, 20_000, new Random(3));
    MetricSample whole = sampleOf(all);

    MetricSample restored = MetricSample.read(sampleOf(all.subList(0, 12_345)).toBytes(), STORED);

    assertThat(restored.end()).isEqualTo(new MetricPosition(1, 12_345));
    all.subList(12_345, all.size()).forEach(restored::add);
    assertThat(restored.metrics(STORED)).isEqualTo(whole.metrics(STORED));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 5_000, 9_999})
  void readsAgainFromTheFirstPartThatNoLongerCounts(long resumedFrom) {
    Random random = new Random(resumedFrom);
    List<Metric> all = attempt(1, 0, 10_000, random);
    MetricSample sample = sampleOf(all);
    all.addAll(attempt(2, resumedFrom, 3_000, random));
    Counting counting = Counting.EVERYTHING.started(2, resumedFrom, 0);

    sample.removeUncounted(counting);

    assertThat(sample.end().sequence()).isBetween(resumedFrom - 200, resumedFrom + 1);
    List<Metric> counted =
        all.stream().filter(m -> counting.metric(m.attempt(), m.iteration())).toList();
    MetricPosition end = sample.end();
    counted.stream().filter(end::isBefore).forEach(sample::add);
    assertLooksLike(sample.metrics(STORED), counted, STORED);
  }

  @Test
  void keepsTheExtremesOfTheScoreAndThoseOfALossThatIsNotAlwaysFinite() {
    Map<Integer, Double> losses = Map.of(1, Double.NaN, 500, 50.0, 501, Double.POSITIVE_INFINITY);
    List<Metric> all = new ArrayList<>();
    for (int i = 1; i <= 2_000; i++) {
      double accuracy = i == 700 ? 0.1 : 0.9;
      all.add(
          new Metric.Iteration(
              "run",
              1,
              i,
              "w",
              1,
              9,
              i,
              99,
              losses.getOrDefault(i, 1.0),
              1,
              AT,
              null,
              accuracy,
              null,
              null,
              null,
              null,
              null,
              null));
    }

    assertThat(sampleOf(all).metrics(10)).extracting(Metric::iteration).contains(500L, 700L);
  }

  @Test
  void neverExceedsTheLimitForARunWithManyAttempts() {
    Random random = new Random(4);
    List<Metric> all = new ArrayList<>();
    for (int i = 1; i <= 900; i++) {
      all.addAll(attempt(i, 3L * i, 3, random));
    }

    assertLooksLike(sampleOf(all).metrics(10), all, 10);
  }
}
