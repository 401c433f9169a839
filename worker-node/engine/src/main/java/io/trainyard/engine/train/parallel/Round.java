package io.trainyard.engine.train.parallel;

import java.util.List;

/**
 * Consecutive iterations of one epoch in which several workers learn at the same time, each its
 * share of every batch. All start from the same network; at the end of the round, their parameters
 * are averaged. With one share, a round is one iteration of ordinary learning.
 *
 * @param epoch counts from 1
 * @param firstIteration within the epoch, counts from 0
 * @param learningRates one for each iteration; they do not depend on the number of shares
 */
public record Round(int epoch, long firstIteration, int shares, List<Double> learningRates) {
  public Round {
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

  public int iterations() {
    return learningRates.size();
  }

  /**
   * The first item of a share within a batch. The share ends where the next one starts, and may be
   * empty.
   *
   * @param items of the batch
   */
  int shareStart(int items, int share) {
    // Rounded up, so that the first share, whose moments the optimizer keeps, is never empty.
    return Math.toIntExact(((long) items * share + shares - 1) / shares);
  }
}
