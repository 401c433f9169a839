package io.trainyard.tools.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.tools.soak.ReceivedMetricPoints.MissedPoints;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares received metrics with histories; only gaps and resets may explain missing metrics. */
class ReceivedMetricPointsTest {
  private static final Instant START = Instant.parse("2026-11-23T21:00:00Z");
  private static final Instant LATER = START.plusSeconds(100);
  private static final int PARTITION = 4;

  private final ReceivedMetricPoints points = new ReceivedMetricPoints();

  /** The metrics of an attempt are one second apart. */
  private static Metric point(String run, int attempt, long sequence) {
    return new Metric.Iteration(
        run,
        attempt,
        sequence,
        "worker-1",
        1,
        1,
        sequence,
        430,
        0.5,
        900,
        START.plusSeconds(sequence),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private static Metric point(long sequence) {
    return point("r", 1, sequence);
  }

  private void hear(long... sequences) {
    Arrays.stream(sequences).forEach(sequence -> assertThat(points.add(point(sequence))).isTrue());
  }

  private static MetricHistory history(long last) {
    return history("r", last);
  }

  private static MetricHistory history(String run, long last) {
    return new MetricHistory(
        run,
        PARTITION,
        LongStream.rangeClosed(1, last).mapToObj(sequence -> point(run, 1, sequence)).toList(),
        null);
  }

  private static String gap(String topic, int partition, long from, long to) {
    return "{\"reason\":\"gone\",\"topic\":\"%s\",\"partition\":%d,\"from\":%d,\"to\":%d}"
        .formatted(topic, partition, from, to);
  }

  private void gap(long from, long to) {
    points.gap(gap("trainyard.metrics", PARTITION, from, to), LATER);
  }

  private MissedPoints compare() {
    return points.compare(List.of(history(6)));
  }

  @Test
  void receivedMetricsAreNotMissing() {
    hear(1, 2, 3, 4, 5, 6);

    assertThat(compare()).isEqualTo(new MissedPoints(0, 0));
  }

  @Test
  void missingMetricsAreUnexplainedWithoutAGap() {
    hear(1, 2, 5, 6);

    assertThat(compare()).isEqualTo(new MissedPoints(2, 2));
  }

  @Test
  void aGapExplainsMetricsMissingAtItsPosition() {
    hear(1, 2);
    gap(70, 72);
    hear(5, 6);

    assertThat(compare()).isEqualTo(new MissedPoints(2, 0));
  }

  @Test
  void aGapExplainsNoMetricsMissingElsewhereInTheAttempt() {
    hear(1, 2, 5);
    gap(70, 80);
    hear(6);

    assertThat(compare()).isEqualTo(new MissedPoints(2, 2));
  }

  @Test
  void aGapExplainsAtMostTheNumberOfSkippedRecords() {
    hear(1, 2);
    gap(70, 71);
    hear(5, 6);

    assertThat(compare()).isEqualTo(new MissedPoints(2, 1));
  }

  @Test
  void runsOfAPartitionShareTheSkippedRecordsOfAGap() {
    gap(70, 71);

    assertThat(points.compare(List.of(history("a", 1), history("b", 1))))
        .isEqualTo(new MissedPoints(2, 1));
  }

  @Test
  void twoGapsExplainTheMetricsMissingAtEachPosition() {
    hear(1);
    gap(70, 71);
    hear(3);
    gap(73, 74);
    hear(5, 6);

    assertThat(compare()).isEqualTo(new MissedPoints(2, 0));
  }

  @Test
  void aGapOfAnotherPartitionExplainsNothing() {
    hear(1, 2);
    points.gap(gap("trainyard.metrics", PARTITION + 1, 70, 80), LATER);
    hear(5, 6);

    assertThat(compare()).isEqualTo(new MissedPoints(2, 2));
  }

  @Test
  void aGapOfLogsOrStatesExplainsNoMetrics() {
    hear(1, 2);
    points.gap(gap("trainyard.logs", PARTITION, 70, 80), LATER);
    points.gap(gap("trainyard.journal", PARTITION, 70, 80), LATER);
    hear(5, 6);

    assertThat(compare()).isEqualTo(new MissedPoints(2, 2));
  }

  @Test
  void anInvalidGapExplainsNothing() {
    hear(1, 2);
    points.gap("{\"reason\":\"The client took nothing for 30 s.\"}", LATER);
    points.gap("{\"missed\":12}", LATER);
    points.gap("{\"topic\":\"trainyard.metrics\",\"from\":70,\"to\":80}", LATER);
    points.gap("no JSON", LATER);
    gap(80, 70);
    hear(5, 6);

    assertThat(compare()).isEqualTo(new MissedPoints(2, 2));
  }

  @Test
  void aResetExplainsMetricsMissingAtItsPosition() {
    hear(1, 2);
    points.reset(LATER);
    hear(5, 6);

    assertThat(compare()).isEqualTo(new MissedPoints(2, 0));
  }

  @Test
  void aResetExplainsNoMetricsMissingBeforeOrAfterItsPosition() {
    hear(1, 3);
    points.reset(LATER);
    hear(4, 6);

    assertThat(compare()).isEqualTo(new MissedPoints(2, 2));
  }

  @Test
  void metricsRepeatedAfterAResetMustBeComplete() {
    hear(1, 3, 4);
    points.reset(LATER);
    hear(1, 3, 4, 5, 6);

    assertThat(compare()).isEqualTo(new MissedPoints(1, 1));
  }

  @Test
  void aResetExplainsNoMetricsMeasuredLater() {
    hear(1, 2);
    points.reset(START.plusSeconds(4));

    assertThat(compare()).isEqualTo(new MissedPoints(4, 2));
  }

  @Test
  void aResetExplainsNoMetricsThatShouldHaveArrivedLongBefore() {
    hear(1_000);
    points.reset(START.plusSeconds(1_001));

    assertThat(points.compare(List.of(history("other", 3)))).isEqualTo(new MissedPoints(3, 3));
  }

  @Test
  void aMetricMayArriveOnceMoreAfterAReset() {
    hear(1);
    assertThat(points.add(point(1))).isFalse();

    points.reset(LATER);
    assertThat(points.add(point(1))).isTrue();
    assertThat(points.add(point(1))).isFalse();
  }
}
