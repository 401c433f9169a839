package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.EarlyStopReport;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.IterationReport;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.worker.AttemptSpec;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunMetersTest {
  private static final EvaluationResult VALIDATED =
      new EvaluationResult(100, ScoreMetric.ACCURACY.of(0.9), 0.4, List.of(), null, null);

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final AttemptSpec attemptSpec =
      new AttemptSpec(
          "run-1",
          1,
          RunScenario.spec(),
          "dataset",
          List.of(),
          null,
          List.of(),
          null,
          null,
          null,
          FailedSettings.NONE);
  private final RunReporter reporter =
      new RunReporter(attemptSpec, "worker-1", metric -> {}, Clock.systemUTC(), () -> 0);

  @Test
  void publishesTheRunsProgressUntilClosed() {
    try (RunMeters runMeters = new RunMeters(registry, attemptSpec, reporter)) {
      assertThat(value(MetricNames.RUN_LOSS)).isNaN();
      assertThat(value(MetricNames.RUN_ACCURACY)).isNaN();
      reporter.iterationDone(
          new IterationReport(
              1, 3, 10, 100, 0.5, 2000, ScoreMetric.ACCURACY.of(0.5), Duration.ZERO, 0.001, null),
          null);
      reporter.epochDone(new EpochReport(1, 3, 10, 0.5, Optional.of(VALIDATED), 1, 2000));

      assertThat(value(MetricNames.RUN_LOSS)).isEqualTo(0.5);
      assertThat(value(MetricNames.RUN_ACCURACY)).isEqualTo(0.9);
      assertThat(value(MetricNames.RUN_EPOCH)).isEqualTo(1);
      assertThat(value(MetricNames.RUN_SPEED)).isEqualTo(2000);
      assertThat(value(MetricNames.RUN_ERROR)).isNaN();

      EvaluationResult number =
          new EvaluationResult(100, ScoreMetric.ERROR.of(1200), 0.4, List.of(), null, null);
      reporter.epochDone(new EpochReport(2, 3, 20, 0.5, Optional.of(number), 1, 2000));

      assertThat(value(MetricNames.RUN_ERROR)).isEqualTo(1200);
      assertThat(value(MetricNames.RUN_ACCURACY)).isNaN();
    }
    assertThat(registry.getMeters()).isEmpty();
  }

  @Test
  void speedIsZeroUnlessTheRunIsTraining() {
    try (RunMeters runMeters = new RunMeters(registry, attemptSpec, reporter)) {
      reporter.iterationDone(
          new IterationReport(
              1, 3, 10, 100, 0.5, 2000, ScoreMetric.ACCURACY.of(0.5), Duration.ZERO, 0.001, null),
          null);
      reporter.enterPhase(RunProgress.Phase.VALIDATING);

      assertThat(value(MetricNames.RUN_SPEED)).isZero();
    }
  }

  @Test
  void progressOfARunThatStoppedEarlyIsComplete() {
    reporter.iterationDone(
        new IterationReport(
            7, 20, 700, 2_000, 0.5, 2000, ScoreMetric.ACCURACY.of(0.5), Duration.ZERO, 0.001, null),
        null);
    reporter.enterPhase(RunProgress.Phase.VALIDATING);

    reporter.stoppedEarly(new EarlyStopReport(7, 20, 705, 4, ScoreMetric.ACCURACY));

    RunProgress progress = reporter.progress();
    assertThat(List.of(progress.epoch(), progress.epochs())).containsExactly(7, 7);
    assertThat(List.of(progress.iteration(), progress.totalIterations()))
        .containsExactly(705L, 705L);
  }

  private double value(String name) {
    return registry.get(name).tag(MetricNames.RUN, "run-1").gauge().value();
  }
}
