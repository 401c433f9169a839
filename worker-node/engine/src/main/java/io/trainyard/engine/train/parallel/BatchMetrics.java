package io.trainyard.engine.train.parallel;

import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch that the network has learned.
 *
 * @param loss its mean cross-entropy before the step
 * @param score before the step; null if it was not measured
 */
public record BatchMetrics(int items, double loss, @Nullable Score score) {
  /**
   * Weights the metrics of the shares by their items. One share would not do for all: a worker with
   * a few items of each batch has noisy gradients, and so a worse network than the others.
   */
  static BatchMetrics ofShards(Round round, int iteration, int items, List<ShardMetrics> shards) {
    if (shards.size() == 1) {
      ShardMetrics whole = shards.get(0);
      return new BatchMetrics(items, whole.losses()[iteration], whole.scoreAt(iteration));
    }
    double lossSum = 0;
    double scoreSum = 0;
    int scoredItems = 0;
    ScoreMetric metric = null;
    for (int shard = 0; shard < shards.size(); shard++) {
      int count = round.shardStart(items, shard + 1) - round.shardStart(items, shard);
      lossSum += shards.get(shard).losses()[iteration] * count;
      Score score = shards.get(shard).scoreAt(iteration);
      if (score != null && count > 0) {
        metric = score.metric();
        scoreSum += score.value() * count;
        scoredItems += count;
      }
    }
    return new BatchMetrics(
        items, lossSum / items, metric == null ? null : metric.of(scoreSum / scoredItems));
  }
}
