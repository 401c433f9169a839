package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.score.Remedy;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.worker.AttemptSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DivergenceAdviceTest {
  private final AttemptSpec attempt =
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

  @Test
  void advisesToGoOnFromTheKeptNetworkWithTheSubmittedRate() {
    RunError error = DivergenceAdvice.of(attempt, diverged(5), Optional.of(100L), 0.001);

    assertThat(error.code()).isEqualTo("DIVERGED");
    assertThat(error.message())
        .isEqualTo(
            "The loss became 17.3 at iteration 130; the learning rate of 5 is probably too high."
                + " The best network so far, of iteration 100, is kept as the last checkpoint. Go on from it with a rate"
                + " of 0.001: trainyard continue run-1 --epochs 1");
  }

  @Test
  void advisesToStartAgainWithATenthOfTheRateIfNothingIsKept() {
    assertThat(DivergenceAdvice.of(attempt, diverged(0.001), Optional.empty(), 0.001).message())
        .endsWith("trainyard clone run-1 --set learning-rate=0.0001");
  }

  @Test
  void aNewRunGetsAtMostTheUsualRate() {
    assertThat(DivergenceAdvice.of(attempt, diverged(0.001), Optional.empty(), 0.00003).message())
        .endsWith("trainyard clone run-1 --set learning-rate=0.00003");
  }

  @ParameterizedTest
  @CsvSource({"LEARNING_RATE_TOO_HIGH, 0.00001", "LEARNING_RATE_TOO_LOW, 0.00032"})
  void aNewRunDoesNotGetTheRateWithWhichAnAncestorHasFailed(String cause, String advised) {
    Hyperparameters earlier =
        RunScenario.spec().training().hyperparameters().withLearningRate(0.0001);
    FailedSettings failed =
        new FailedSettings(List.of(new FailedSettings.Failure(earlier, cause, Remedy.none())));
    AttemptSpec clone =
        new AttemptSpec(
            "run-2",
            1,
            RunScenario.spec(),
            "dataset",
            List.of(),
            null,
            List.of(),
            null,
            null,
            null,
            failed);

    assertThat(DivergenceAdvice.of(clone, diverged(0.001), Optional.empty(), 0.001).message())
        .endsWith("learning-rate=" + advised);
  }

  private static TrainingOutcome.Diverged diverged(double rate) {
    return new TrainingOutcome.Diverged(130, 17.3, rate, Optional.empty());
  }
}
