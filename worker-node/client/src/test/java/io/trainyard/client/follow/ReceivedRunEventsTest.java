package io.trainyard.client.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.stream.RunChange;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReceivedRunEventsTest {
  private static final Instant NOW = Instant.parse("2026-11-24T12:00:00Z");

  private final ReceivedRunEvents received = new ReceivedRunEvents();

  @Test
  void repeatedAndEarlierMetricsAreNotNew() {
    assertThat(received.isNew(metric(1, 5))).isTrue();

    assertThat(received.isNew(metric(1, 5))).isFalse();
    assertThat(received.isNew(metric(1, 4))).isFalse();
    assertThat(received.isNew(metric(1, 6))).isTrue();
    assertThat(received.isNew(metric(2, 1))).isTrue();
  }

  @Test
  void metricsAboveTheCheckpointOfTheNextAttemptAreNotNew() {
    assertThat(received.isNew(change(RunState.RUNNING, 2, 10L))).isTrue();

    assertThat(received.isNew(metric(1, 10))).isTrue();
    assertThat(received.isNew(metric(1, 11))).isFalse();
    assertThat(received.isNew(metric(2, 11))).isTrue();
  }

  @Test
  void repeatedStatesAreNotNewEvenAfterTheFinalState() {
    StreamEvent running = change(RunState.RUNNING, 1, 0L);
    assertThat(received.isNew(change(RunState.STARTING, 1, null))).isTrue();
    assertThat(received.isNew(running)).isTrue();
    assertThat(received.isNew(change(RunState.STARTING, 1, null))).isFalse();
    assertThat(received.isNew(running)).isFalse();

    assertThat(received.isNew(change(RunState.SUCCEEDED, 1, null))).isTrue();
    assertThat(received.isNew(running)).isFalse();
  }

  @Test
  void linesOfEachAttemptAndNodeAreNewOnce() {
    LogLine own = line("worker-1", 1, 1, NOW);
    LogLine masters = line("master", null, 1, NOW);

    assertThat(received.isNew(own)).isTrue();
    assertThat(received.isNew(masters)).isTrue();
    assertThat(received.isNew(own)).isFalse();
    assertThat(received.isNew(masters)).isFalse();
  }

  @Test
  void linesOfARestartedNodeAreNewOnce() {
    LogLine last = line("master", null, 50, NOW);
    LogLine first = line("master", null, 1, NOW.plusSeconds(60));

    assertThat(received.isNew(last)).isTrue();
    assertThat(received.isNew(first)).isTrue();
    assertThat(received.isNew(last)).isFalse();
    assertThat(received.isNew(first)).isFalse();
  }

  @Test
  void asksForALineWithoutAddingIt() {
    LogLine first = line("worker-1", 1, 1, NOW);
    LogLine second = line("worker-1", 1, 2, NOW);

    assertThat(received.hasPassed(second)).isFalse();
    assertThat(received.isNew(second)).isTrue();
    assertThat(received.hasPassed(first)).isTrue();
    assertThat(received.hasPassed(second)).isTrue();
    assertThat(received.hasPassed(line("worker-1", 1, 1, NOW.plusSeconds(60)))).isFalse();
  }

  private static Metric metric(int attempt, long sequence) {
    return new Metric.Iteration(
        "r", attempt, sequence, "w", 1, 1, sequence, 99, 1, 1, NOW, null, null, null, null, null,
        null, null, null);
  }

  private static LogLine line(String node, @Nullable Integer attempt, long sequence, Instant at) {
    return new LogLine(node, "r", attempt, sequence, "INFO", "l", "a", at);
  }

  private static StreamEvent change(RunState state, int attempt, @Nullable Long resumedFrom) {
    return new StreamEvent.Change(
        new RunChange("r", state, "why", attempt, "worker-1", resumedFrom, NOW, null));
  }
}
