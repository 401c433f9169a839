package io.trainyard.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.client.stream.RunChange;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.telemetry.Metric;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FollowedRunStateTest {
  private final FollowedRunState start = FollowedRunState.of(ExampleRuns.queued("r", null));

  @Test
  void metricsUpdateTheProgress() {
    FollowedRunState now = start.after(iteration(1, 1, 215, 860, 1000)).after(epoch(1, 2, 0.97));

    assertThat(now.fraction()).isEqualTo(0.25);
    assertThat(now.timeLeft()).contains(Duration.ofSeconds(83));
    assertThat(now.validationScore()).isEqualTo(ScoreMetric.ACCURACY.of(0.97));
  }

  @Test
  void progressIsCompleteAfterTheLastEpochOfARunThatStoppedEarly() {
    Metric.Epoch last =
        new Metric.Epoch(
            "r",
            1,
            2,
            "worker-1",
            1,
            1,
            430,
            0.2,
            0.1,
            0.97,
            10,
            1000,
            CommandTestCluster.NOW,
            null);

    FollowedRunState now =
        start.after(iteration(1, 1, 430, 860, 1000)).after(new StreamEvent.Point(last));

    assertThat(now.epochs()).isEqualTo(1);
    assertThat(now.fraction()).isEqualTo(1);
  }

  @Test
  void resetsTheProgressForANewAttempt() {
    FollowedRunState now =
        start
            .after(iteration(1, 5, 500, 860, 1000))
            .after(change(RunState.QUEUED, "worker-1 was lost", 1))
            .after(iteration(2, 1, 10, 860, 2000));

    assertThat(now.attempt()).isEqualTo(2);
    assertThat(now.iteration()).isEqualTo(10);
    assertThat(now.imagesPerSecond()).isEqualTo(2000);
    assertThat(now.after(iteration(1, 6, 600, 860, 1000))).isEqualTo(now);
  }

  @Test
  void entersTheNewStateAndKeepsTheProgress() {
    FollowedRunState now = start.after(iteration(1, 5, 500, 860, 1000));
    FollowedRunState over = now.after(change(RunState.SUCCEEDED, "done", 1));

    assertThat(over.state()).isEqualTo(RunState.SUCCEEDED);
    assertThat(over.reason()).isEqualTo("done");
    assertThat(over.iteration()).isEqualTo(500);
  }

  @Test
  void hasNoRemainingTimeBeforeTheSpeedIsKnown() {
    assertThat(start.timeLeft()).isEmpty();
    assertThat(start.fraction()).isZero();
  }

  static StreamEvent change(RunState state, String reason, int attempt) {
    return new StreamEvent.Change(
        new RunChange("r", state, reason, attempt, null, null, CommandTestCluster.NOW, null));
  }

  static StreamEvent iteration(
      int attempt, long sequence, long iteration, long total, double imagesPerSecond) {
    return new StreamEvent.Point(
        new Metric.Iteration(
            "r",
            attempt,
            sequence,
            "worker-1",
            1,
            2,
            iteration,
            total,
            0.25,
            imagesPerSecond,
            CommandTestCluster.NOW,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null));
  }

  static StreamEvent epoch(int attempt, long sequence, double accuracy) {
    return new StreamEvent.Point(
        new Metric.Epoch(
            "r",
            attempt,
            sequence,
            "worker-1",
            1,
            2,
            215,
            0.2,
            0.1,
            accuracy,
            10,
            1000,
            CommandTestCluster.NOW,
            null));
  }
}
