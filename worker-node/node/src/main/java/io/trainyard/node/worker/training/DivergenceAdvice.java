package io.trainyard.node.worker.training;

import io.trainyard.contract.run.RunError;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.run.FailureReason;
import io.trainyard.node.run.SaferLearningRate;
import io.trainyard.node.worker.AttemptSpec;
import java.math.BigDecimal;
import java.util.Optional;

/** Tells the user why a run diverged, and with which command to go on. */
final class DivergenceAdvice {
  private DivergenceAdvice() {}

  /**
   * @param storedIteration the iteration of the best network, if that was stored as the run's
   *     newest checkpoint
   */
  static RunError of(
      AttemptSpec attempt, TrainingOutcome.Diverged diverged, Optional<Long> storedIteration) {
    double submittedRate = attempt.spec().hyperparameters().learningRate();
    String saferRate = text(SaferLearningRate.of(submittedRate, diverged.learningRate()));
    String cause =
        "the learning rate of " + text(diverged.learningRate()) + " is probably too high. ";
    String remedy =
        storedIteration.isPresent()
            ? "The best network so far, of iteration "
                + storedIteration.get()
                + ", is kept as the last checkpoint. Go on from it with a rate of "
                + saferRate
                + ": trainyard continue "
                + attempt.runId()
                + " --epochs 1"
            : "Start again with a lower one: trainyard clone "
                + attempt.runId()
                + " --set learning-rate="
                + saferRate;
    return FailureReason.diverged(
        diverged.loss(), diverged.iteration(), storedIteration, cause + remedy);
  }

  private static String text(double rate) {
    return BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString();
  }
}
