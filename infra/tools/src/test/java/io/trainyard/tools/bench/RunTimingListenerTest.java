package io.trainyard.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.stream.RunChange;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.telemetry.Metric;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class RunTimingListenerTest {
  private static final Instant NOW = Instant.parse("2026-11-23T21:00:00Z");

  /** Returns a time one second in the past once, for the connection, and then always NOW. */
  private static final class Steps extends Clock {
    private Instant now = NOW.minusSeconds(1);

    @Override
    public Instant instant() {
      Instant current = now;
      now = NOW;
      return current;
    }

    @Override
    public ZoneOffset getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      throw new UnsupportedOperationException();
    }
  }

  private final RunTimingListener timings = new RunTimingListener(new Steps(), () -> 42);

  @Test
  void measuresTheDelayOfLiveMetricsOnly() {
    timings.on(new StreamEvent.Connected());
    timings.on(epoch(1, 1, 0.8, NOW.minusSeconds(5)));
    timings.on(epoch(1, 2, 0.9, NOW.minusMillis(25)));

    assertThat(timings.delays()).containsExactly(25.0);
    assertThat(timings.accuracies()).containsExactly(0.8, 0.9);
  }

  @Test
  void keepsTheAccuraciesOfTheLastAttemptOnly() {
    timings.on(epoch(1, 1, 0.5, NOW));
    timings.on(epoch(2, 1, 0.7, NOW));
    timings.on(epoch(1, 2, 0.6, NOW));

    assertThat(timings.accuracies()).containsExactly(0.7);
  }

  @Test
  void keepsTheSpeedOfTheFastestEpoch() {
    timings.on(epoch(1, 0.7, 9));
    timings.on(epoch(2, 0.8, 12));
    timings.on(epoch(3, 0.9, 11));

    assertThat(timings.bestImagesPerSecond()).isEqualTo(12);
  }

  @Test
  void recordsTheTimeOfTheStateRunning() {
    timings.on(change(RunState.STARTING));
    assertThat(timings.running()).isNotDone();

    timings.on(change(RunState.RUNNING));
    assertThat(timings.running()).isCompletedWithValue(42L);
  }

  @Test
  void failsIfTheRunEndsBeforeItIsRunning() {
    timings.on(change(RunState.FAILED));

    assertThat(timings.running()).isCompletedExceptionally();
  }

  private static StreamEvent change(RunState state) {
    return new StreamEvent.Change(new RunChange("r", state, "why", 1, "worker-1", null, NOW, null));
  }

  private static StreamEvent epoch(int attempt, int epoch, double accuracy, Instant at) {
    return epoch(attempt, epoch, accuracy, 9, at);
  }

  private static StreamEvent epoch(int epoch, double accuracy, double imagesPerSecond) {
    return epoch(1, epoch, accuracy, imagesPerSecond, NOW);
  }

  private static StreamEvent epoch(
      int attempt, int epoch, double accuracy, double imagesPerSecond, Instant at) {
    return new StreamEvent.Point(
        new Metric.Epoch(
            "r",
            attempt,
            epoch,
            "worker-1",
            epoch,
            3,
            9,
            0.5,
            0.4,
            accuracy,
            1,
            imagesPerSecond,
            at,
            null));
  }
}
