package io.trainyard.node.worker.training;

import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.run.FailureReason;
import io.trainyard.node.run.SaferLearningRate;
import io.trainyard.node.worker.AttemptSpec;
import java.math.BigDecimal;
import java.util.Optional;

/** Keeps the best network of a diverged run, and tells the user with which command to go on. */
final class DivergenceAdvice {
  private DivergenceAdvice() {}

  /**
   * Stores the best network as a checkpoint, because a failed run keeps only its newest one.
   * Returns its iteration, or empty if none is stored.
   */
  static Optional<Long> storeBest(
      TrainingOutcome.Diverged diverged,
      CheckpointSaver saver,
      RunReporter reporter,
      TrainingControl control) {
    if (diverged.kept().isEmpty()) {
      return Optional.empty();
    }
    TrainingOutcome.KeptNetwork kept = diverged.kept().get();
    reporter.enterPhase(RunProgress.Phase.SAVING);
    try {
      saver.saveNow(kept.state().progress(), kept::state, control);
      return Optional.of(kept.iteration());
    } catch (TrainingStoppedException e) {
      throw e;
    } catch (RuntimeException e) {
      reporter.warn("the best network could not be stored: " + e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * @param storedIteration the iteration of the best network, if that was stored as the run's
   *     newest checkpoint
   * @param usualRate the default for this network and dataset, which a new run should not exceed
   */
  static RunError of(
      AttemptSpec attempt,
      TrainingOutcome.Diverged diverged,
      Optional<Long> storedIteration,
      double usualRate) {
    double submittedRate = attempt.training().hyperparameters().learningRate();
    double saferRate = SaferLearningRate.of(submittedRate, diverged.learningRate());
    String cause =
        "the learning rate of " + text(diverged.learningRate()) + " is probably too high. ";
    String remedy =
        storedIteration.isPresent()
            ? "The best network so far, of iteration "
                + storedIteration.get()
                + ", is kept as the last checkpoint. Go on from it with a rate of "
                + text(saferRate)
                + ": trainyard continue "
                + attempt.runId()
                + " --epochs 1"
            : "Start again with a lower one: trainyard clone "
                + attempt.runId()
                + " --set learning-rate="
                + text(
                    attempt
                        .failed()
                        .safeRate(Math.min(saferRate, usualRate), diverged.learningRate()));
    return FailureReason.diverged(
        diverged.loss(), diverged.iteration(), storedIteration, cause + remedy);
  }

  private static String text(double rate) {
    return BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString();
  }
}
