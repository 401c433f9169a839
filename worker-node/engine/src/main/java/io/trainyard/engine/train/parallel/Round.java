package io.trainyard.engine.train.parallel;

import java.util.Collections;
import java.util.List;

/**
 * Consecutive iterations of one epoch in which several workers learn at the same time, each its
 * share of the items. All start from the same network; at the end of the round, their parameters
 * are averaged. With one share, a round is one iteration of ordinary learning.
 *
 * @param epoch counts from 1
 * @param firstIteration within the epoch, counts from 0
 * @param weights the sizes of the shares in relation to each other; the owner has the first
 * @param learningRates one for each iteration; they do not depend on the number of shares
 * @param mergesSteps whether a share is learned in fewer steps; see {@link StepMerging}
 */
public record Round(
    int epoch,
    long firstIteration,
    List<Integer> weights,
    List<Double> learningRates,
    boolean mergesSteps) {
  public Round {
    weights = List.copyOf(weights);
    int shares = weights.size();
    learningRates = List.copyOf(learningRates);
    if (epoch < 1 || firstIteration < 0 || learningRates.isEmpty() || shares < 1) {
      throw new IllegalArgumentException(
          learningRates.size()
              + " iterations from "
              + firstIteration
              + " in "
              + shares
              + " shares");
    }
  }

  /** A round with equal shares. */
  public Round(int epoch, long firstIteration, int shares, List<Double> learningRates) {
    this(
        epoch,
        firstIteration,
        Collections.nCopies(shares, 1),
        learningRates,
        /* mergesSteps= */ false);
  }

  public int shares() {
    return weights.size();
  }

  /** The part of the items that a share has, above 0 and up to 1. */
  public double fraction(int share) {
    return (double) weights.get(share) / weightBefore(shares());
  }

  public int iterations() {
    return learningRates.size();
  }

  /**
   * The first item of a share. The share ends where the next one starts, and may be empty.
   *
   * @param items of a batch, or with merged steps of the round
   */
  int shareStart(int items, int share) {
    // Rounded up, so that the first share, whose moments the optimizer keeps, is never empty.
    long all = weightBefore(shares());
    return Math.toIntExact((items * weightBefore(share) + all - 1) / all);
  }

  private long weightBefore(int share) {
    long sum = 0;
    for (int i = 0; i < share; i++) {
      sum += weights.get(i);
    }
    return sum;
  }
}
