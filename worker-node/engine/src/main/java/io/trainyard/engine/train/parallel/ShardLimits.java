package io.trainyard.engine.train.parallel;

import io.trainyard.engine.train.TrainingJob;

/**
 * How finely the batches of a training can be divided among workers.
 *
 * @param minShardItems the fewest items of a batch in one shard; the gradient of fewer is mostly
 *     noise
 * @param minItemsPerWorker the items that a batch must have for each worker; smaller steps cost
 *     more time than they save
 * @param roundIterations the length of a round with equal shards, and the shortest length that
 *     adaptive rounds aim for
 * @param trialIterations the length of a trial round, which measures a helper's speed
 * @param minRoundSeconds the shortest duration that adaptive rounds aim for, because in each round
 *     the helpers wait for the slowest worker and for the owner's averaging
 */
public record ShardLimits(
    int minShardItems,
    int minItemsPerWorker,
    int roundIterations,
    int trialIterations,
    double minRoundSeconds) {
  /** In fine-tuning, one item takes as long as a whole batch of other networks. */
  private static final ShardLimits FINE_TUNING =
      new ShardLimits(
          /* minShardItems= */ 2,
          /* minItemsPerWorker= */ 3,
          /* roundIterations= */ 8,
          /* trialIterations= */ 2,
          /* minRoundSeconds= */ 6);

  public static ShardLimits of(TrainingJob job, int shardCount) {
    return job.hyperparameters().fineTunes() && shardCount > 1
        ? FINE_TUNING
        : standard(RoundLength.of(job.layout(), job.hyperparameters().batchSize(), shardCount));
  }

  static ShardLimits standard(int roundIterations) {
    return new ShardLimits(
        /* minShardItems= */ 8,
        /* minItemsPerWorker= */ 12,
        roundIterations,
        /* trialIterations= */ 12,
        /* minRoundSeconds= */ 1.2);
  }
}
