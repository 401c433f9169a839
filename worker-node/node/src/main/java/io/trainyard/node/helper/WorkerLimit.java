package io.trainyard.node.helper;

import io.trainyard.engine.train.TrainingJob;
import org.jspecify.annotations.Nullable;

/**
 * How many workers can learn a run.
 *
 * @param fixed whether the user has chosen the number
 */
public record WorkerLimit(int most, boolean fixed) {
  private static final WorkerLimit ONE = new WorkerLimit(1, false);

  /** With fewer items per worker, small steps would take longer than they save. */
  private static final int FEWEST_ITEMS = 16;

  /** Below this number of iterations per epoch, a training is over before helpers are ready. */
  private static final int FEWEST_ITERATIONS = 100;

  /**
   * Returns the limit for a training.
   *
   * @param wanted the submitted number of workers; null for all free ones
   */
  public static WorkerLimit of(@Nullable Integer wanted, TrainingJob job) {
    // The results of all helpers are in Redis at the same time: three of the largest network.
    long room = 1 + StoredArray.MOST_FLOATS / job.layout().parameters();
    int batchSize = job.hyperparameters().batchSize();
    if (wanted != null) {
      // Each worker needs an item of a batch; a share without items would only slow learning down.
      long largest = Math.min(batchSize, job.training().items());
      return new WorkerLimit((int) Math.min(wanted, Math.min(largest, room)), true);
    }
    return job.iterationsPerEpoch() < FEWEST_ITERATIONS
        ? ONE
        : new WorkerLimit((int) Math.min(room, Math.max(1, batchSize / FEWEST_ITEMS)), false);
  }
}
