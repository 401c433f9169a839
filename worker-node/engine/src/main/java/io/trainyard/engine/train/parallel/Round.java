package io.trainyard.engine.train.parallel;

import java.util.List;

/**
 * One round of local SGD: consecutive iterations of an epoch in which each worker trains on an
 * equal shard of every batch. All workers start from the same network, and their parameters are
 * averaged at the end. Shard 0 is the owner's. A round with a single shard is one ordinary
 * iteration.
 *
 * <p>A round is sent to helpers as JSON.
 *
 * @param epoch the epoch, counted from 1
 * @param firstIteration the first iteration within the epoch, counted from 0
 * @param learningRates the learning rate of each iteration
 * @param gradients whether it is one large step instead, for which the shards give their gradients
 */
public record Round(
    int epoch, long firstIteration, int shardCount, List<Double> learningRates, boolean gradients) {
  public Round {
    learningRates = List.copyOf(learningRates);
    if (epoch < 1 || firstIteration < 0 || learningRates.isEmpty() || shardCount < 1) {
      throw new IllegalArgumentException(
          "%d iterations from %d in %d shards"
              .formatted(learningRates.size(), firstIteration, shardCount));
    }
  }

  /** Returns the fraction of the items that belongs to each shard. */
  public double fraction() {
    return 1.0 / shardCount;
  }

  public int iterations() {
    return learningRates.size();
  }

  /**
   * Returns the index of a shard's first item in a batch of this size. A shard ends where the next
   * one starts, and may be empty.
   */
  int shardStart(int items, int shard) {
    // Rounding up keeps the owner's shard from being empty. That matters because its optimizer
    // state is kept.
    return Math.toIntExact(((long) items * shard + shardCount - 1) / shardCount);
  }
}
