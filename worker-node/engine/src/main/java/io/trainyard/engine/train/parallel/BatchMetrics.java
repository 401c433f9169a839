package io.trainyard.engine.train.parallel;

import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The loss and score of a training batch, both from the forward pass before the update.
 *
 * @param loss the mean loss of the items
 * @param score the score, such as the accuracy; null if it was not measured
 */
public record BatchMetrics(int items, double loss, @Nullable Score score) {
  /**
   * Averages the metrics of the shards, weighted by their items. One shard cannot stand for all: a
   * worker with few items of each batch has noisy gradients, and so a worse network.
   */
  static BatchMetrics ofShards(Round round, int iteration, int items, List<ShardMetrics> shards) {
    if (shards.size() == 1) {
      ShardMetrics whole = shards.get(0);
      return new BatchMetrics(items, whole.losses()[iteration], whole.scoreAt(iteration));
    }
    List<BatchMetrics> pieces = new ArrayList<>();
    for (int shard = 0; shard < shards.size(); shard++) {
      int count = round.shardStart(items, shard + 1) - round.shardStart(items, shard);
      ShardMetrics metrics = shards.get(shard);
      pieces.add(new BatchMetrics(count, metrics.losses()[iteration], metrics.scoreAt(iteration)));
    }
    return mean(pieces);
  }

  /** Joins the pieces of a batch. */
  public static BatchMetrics mean(List<BatchMetrics> pieces) {
    int items = 0;
    double lossSum = 0;
    double scoreSum = 0;
    int scoredItems = 0;
    ScoreMetric metric = null;
    for (BatchMetrics piece : pieces) {
      items += piece.items;
      lossSum += piece.loss * piece.items;
      if (piece.score != null && piece.items > 0) {
        metric = piece.score.metric();
        scoreSum += piece.score.value() * piece.items;
        scoredItems += piece.items;
      }
    }
    return new BatchMetrics(
        items, lossSum / items, metric == null ? null : metric.of(scoreSum / scoredItems));
  }
}
