package io.trainyard.node.choice;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.adaptive.ScalingRules;
import io.trainyard.engine.train.merging.AveragedState;
import io.trainyard.engine.train.merging.LargeSteps;
import org.jspecify.annotations.Nullable;

/**
 * How many workers can train a run together, including its owner.
 *
 * @param fixed whether the user has chosen the number with {@code --workers}
 */
public record WorkerLimit(int max, boolean fixed) {
  /** A run may have 400 MB in Redis at a time, of the 512 MB that Redis has by default. */
  public static final long MAX_EXCHANGED_FLOATS = 100_000_000;

  private static final WorkerLimit ONE = new WorkerLimit(1, false);

  private static final int MIN_ITEMS_FOR_BATCH_NORM = 8;

  /** With shorter epochs, the owner would mostly validate and save, and its helpers wait. */
  private static final int MIN_ITERATIONS_PER_EPOCH = 20;

  /**
   * A run on a table gets helpers only if parameters × items × epochs reaches this number. A
   * smaller run takes only seconds, and helpers would make its model worse: it ends while its loss
   * is still falling, and local SGD lowers the loss a little more slowly per iteration.
   */
  private static final double MIN_WORK_OF_TABLE = 1e11;

  /** The owner keeps a replica of the parameters for each helper, in at most 256 MB together. */
  private static final long MAX_REPLICATED_PARAMETERS = 64_000_000;

  /**
   * Returns the limit for a training.
   *
   * @param requested the value of {@code --workers}; null for as many as offer their help
   */
  public static WorkerLimit of(@Nullable Integer requested, TrainingJob job) {
    // The results of all helpers are in Redis at the same time. Three fit for the largest network.
    long maxByRedisMemory =
        1 + MAX_EXCHANGED_FLOATS / AveragedState.maxLength(job.layout().parameterCount());
    int batchSize = job.hyperparameters().batchSize();
    if (requested != null) {
      long maxByItems =
          Math.max(1, Math.min(batchSize, job.training().items()) / minShardItems(job));
      return new WorkerLimit(
          (int) Math.min(requested, Math.min(maxByItems, maxByRedisMemory)), true);
    }
    if (isShort(job)) {
      return ONE;
    }
    long maxReplicas = MAX_REPLICATED_PARAMETERS / job.layout().parameterCount();
    return new WorkerLimit((int) Math.min(1 + maxReplicas, maxByAccuracy(job)), false);
  }

  private static int maxByAccuracy(TrainingJob job) {
    int max = ScalingRules.of(job).maxWorkers();
    boolean lacksLargeSteps =
        LargeSteps.areNeeded(job.layout(), job.hyperparameters())
            && !LargeSteps.suit(job.layout(), job.hyperparameters());
    return lacksLargeSteps ? Math.min(max, LargeSteps.MIN_COMPUTERS - 1) : max;
  }

  /**
   * An empty shard would only slow the training down, and the statistics of batch normalization
   * over a few items are mostly noise.
   */
  private static int minShardItems(TrainingJob job) {
    return job.layout().description().has(LayerSpec.BatchNorm.class) ? MIN_ITEMS_FOR_BATCH_NORM : 1;
  }

  private static boolean isShort(TrainingJob job) {
    double work =
        (double) job.layout().parameterCount()
            * job.training().items()
            * job.hyperparameters().epochs();
    return job.iterationsPerEpoch() < MIN_ITERATIONS_PER_EPOCH
        || (job.layout().itemShape().rank() == 1
            && !job.hyperparameters().fineTunes()
            && work < MIN_WORK_OF_TABLE);
  }
}
