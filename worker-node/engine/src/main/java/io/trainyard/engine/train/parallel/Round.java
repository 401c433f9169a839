package io.trainyard.engine.train.parallel;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * One round of local SGD: consecutive iterations of an epoch in which each worker trains on its own
 * shard of the items. All workers start from the same network, and their parameters are averaged at
 * the end. Shard 0 is the owner's. A round with a single shard is one ordinary iteration.
 *
 * <p>A round is sent to helpers as JSON.
 *
 * @param epoch the epoch, counted from 1
 * @param firstIteration the first iteration within the epoch, counted from 0
 * @param shardWeights the relative sizes of the shards
 * @param learningRates the learning rate of each iteration, which does not depend on the number of
 *     shards
 * @param mergesSteps whether the workers use {@link StepMerging}
 */
public record Round(
    int epoch,
    long firstIteration,
    @JsonProperty("weights") List<Integer> shardWeights,
    List<Double> learningRates,
    boolean mergesSteps) {
  public Round {
    shardWeights = List.copyOf(shardWeights);
    int shardCount = shardWeights.size();
    learningRates = List.copyOf(learningRates);
    if (epoch < 1 || firstIteration < 0 || learningRates.isEmpty() || shardCount < 1) {
      throw new IllegalArgumentException(
          "%d iterations from %d in %d shards"
              .formatted(learningRates.size(), firstIteration, shardCount));
    }
  }

  public int shardCount() {
    return shardWeights.size();
  }

  /** Returns the fraction of the items that belongs to a shard, above 0 and up to 1. */
  public double fraction(int shard) {
    return (double) shardWeights.get(shard) / weightBefore(shardCount());
  }

  public int iterations() {
    return learningRates.size();
  }

  /**
   * Returns the index of a shard's first item. A shard ends where the next one starts, and may be
   * empty.
   *
   * @param items the size of the batch, or with merged steps the number of items in the round
   */
  int shardStart(int items, int shard) {
    // Rounding up keeps the owner's shard from being empty. That matters because its optimizer
    // state is kept.
    long totalWeight = weightBefore(shardCount());
    return Math.toIntExact((items * weightBefore(shard) + totalWeight - 1) / totalWeight);
  }

  private long weightBefore(int shard) {
    long sum = 0;
    for (int i = 0; i < shard; i++) {
      sum += shardWeights.get(i);
    }
    return sum;
  }
}
