package io.trainyard.engine.train.parallel;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.List;

/**
 * Consecutive iterations of one epoch in which several workers learn at the same time, each its
 * share of the items. All start from the same network; at the end of the round, their parameters
 * are averaged. With one share, a round is one iteration of ordinary learning.
 *
 * @param epoch counts from 1
 * @param firstIteration within the epoch, counts from 0
 * @param shardWeights the sizes of the shares in relation to each other; the owner has the first
 * @param learningRates one for each iteration; they do not depend on the number of shares
 * @param mergesSteps whether a share is learned in fewer steps; see {@link StepMerging}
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
          learningRates.size()
              + " iterations from "
              + firstIteration
              + " in "
              + shardCount
              + " shares");
    }
  }

  /** A round with equal shares. */
  public Round(int epoch, long firstIteration, int shardCount, List<Double> learningRates) {
    this(
        epoch,
        firstIteration,
        Collections.nCopies(shardCount, 1),
        learningRates,
        /* mergesSteps= */ false);
  }

  public int shardCount() {
    return shardWeights.size();
  }

  /** The part of the items that a share has, above 0 and up to 1. */
  public double fraction(int shard) {
    return (double) shardWeights.get(shard) / weightBefore(shardCount());
  }

  public int iterations() {
    return learningRates.size();
  }

  /**
   * The first item of a share. The share ends where the next one starts, and may be empty.
   *
   * @param items of a batch, or with merged steps of the round
   */
  int shardStart(int items, int shard) {
    // Rounded up, so that the first share, whose moments the optimizer keeps, is never empty.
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
