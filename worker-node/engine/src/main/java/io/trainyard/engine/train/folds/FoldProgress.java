package io.trainyard.engine.train.folds;

import io.trainyard.engine.train.BestEpoch;
import io.trainyard.engine.train.ExplosionDetector;
import io.trainyard.engine.train.TrainingProgress;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one fold, as checkpoints and messages store it in JSON.
 *
 * @param halves the best epoch for each half of the fold's items, see {@link OutOfFoldPredictions};
 *     empty unless the best network is kept and has been validated
 * @param answers the number of floats in the fold's out-of-fold predictions
 * @param losses null before the first job of a continued training
 */
public record FoldProgress(
    TrainingProgress training, List<BestEpoch> halves, int answers, @Nullable RecentLosses losses) {
  /**
   * The state of the fold's {@link ExplosionDetector}.
   *
   * @param mean the moving average of the training loss
   * @param learned whether the network has converged
   * @param improved whether the network has improved on the baseline; null in older checkpoints
   */
  public record RecentLosses(
      double mean, boolean learned, @Nullable Boolean improved, int highBatches) {}

  public FoldProgress {
    Objects.requireNonNull(training, "training");
    halves = List.copyOf(halves);
    if (answers < 0 || (!halves.isEmpty() && halves.size() != 2)) {
      throw new IllegalArgumentException(answers + " answers in " + halves.size() + " halves");
    }
  }
}
