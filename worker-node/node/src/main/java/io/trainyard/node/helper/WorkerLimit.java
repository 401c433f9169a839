package io.trainyard.node.helper;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.data.item.StreamedSplitData;
import io.trainyard.engine.train.TrainingJob;
import java.util.Optional;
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
    if (obstacle(job).isPresent()) {
      return ONE;
    }
    if (wanted != null) {
      // Each worker needs an item of a batch; a share without items would only slow learning down.
      long largest = Math.min(job.hyperparameters().batchSize(), job.training().items());
      return new WorkerLimit((int) Math.min(wanted, largest), true);
    }
    return job.iterationsPerEpoch() < FEWEST_ITERATIONS
        ? ONE
        : new WorkerLimit(Math.max(1, job.hyperparameters().batchSize() / FEWEST_ITEMS), false);
  }

  /** Why only one worker can learn a training, whatever the user has chosen; else empty. */
  public static Optional<CodedReason> obstacle(TrainingJob job) {
    if (job.training() instanceof StreamedSplitData) {
      // It has another order on workers with another amount of memory.
      return Optional.of(CodedReason.of(ReasonCode.ONE_WORKER_STREAMED));
    }
    // Each copy of 3,000,000 parameters and their moments has 36 MB; an exchange needs several.
    return job.layout().parameters() > RunWorkers.MOST_PARAMETERS
        ? Optional.of(
            CodedReason.of(ReasonCode.ONE_WORKER_LARGE_NETWORK, RunWorkers.MOST_PARAMETERS))
        : Optional.empty();
  }
}
