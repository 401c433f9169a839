package io.trainyard.engine.train.parallel;

import io.trainyard.engine.train.TrainingJob;

/**
 * How finely the batches of a training can be shared among workers.
 *
 * @param minShardItems of a share; the gradient of fewer is mostly noise
 * @param minItemsPerWorker a batch needs so many, or small steps take longer than they save
 * @param roundIterations those of a round with equal shares, and the fewest that are worth any
 *     round
 * @param trialIterations measure a new helper
 * @param minRoundSeconds the least, because helpers wait while the owner ends its batch and adds
 *     the results, and for who ends last
 */
public record ShardLimits(
    int minShardItems,
    int minItemsPerWorker,
    int roundIterations,
    int trialIterations,
    double minRoundSeconds) {
  /** One item takes as long as a whole batch of other networks. */
  private static final ShardLimits FINE_TUNING = new ShardLimits(2, 3, 8, 2, 6);

  public static ShardLimits of(TrainingJob job, int shardCount) {
    return job.hyperparameters().fineTunes() && shardCount > 1
        ? FINE_TUNING
        : standard(RoundLength.of(job.layout(), job.hyperparameters().batchSize(), shardCount));
  }

  static ShardLimits standard(int roundIterations) {
    return new ShardLimits(8, 12, roundIterations, 12, 1.2);
  }
}
