package io.trainyard.engine.train.folds;

import io.trainyard.engine.train.BestEpoch;
import io.trainyard.engine.train.ExplosionDetector;
import io.trainyard.engine.train.TrainingProgress;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one fold.
 *
 * @param halves for each half of the fold's items, the epoch that was best for it; empty unless the
 *     best network is kept and has been validated
 * @param answers how many numbers its held-out answers have
 * @param losses null before the first job of a continued training
 */
public record FoldProgress(
    TrainingProgress training, List<BestEpoch> halves, int answers, @Nullable RecentLosses losses) {
  /**
   * See {@link ExplosionDetector}.
   *
   * @param improved null in older checkpoints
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
