package io.trainyard.engine.train.parallel;

import java.util.ArrayList;
import java.util.List;

/**
 * One step of the optimizer within a worker's share of a round.
 *
 * @param from the first of the round's iterations that it stands for
 * @param to the iteration after the last of them
 * @param firstItem in the order of the epoch
 * @param items 0 if a batch has fewer items than there are shares
 * @param parts how many such steps have the items of a whole batch
 */
record ShareStep(int from, int to, long firstItem, int items, double learningRate, double parts) {

  /** The steps of a share, in their order. */
  static List<ShareStep> of(Round round, int share, int batchSize, long epochItems) {
    return round.mergesSteps() && round.iterations() > 1
        ? merged(round, share, batchSize, epochItems)
        : oneForEachBatch(round, share, batchSize, epochItems);
  }

  private static List<ShareStep> oneForEachBatch(
      Round round, int share, int batchSize, long epochItems) {
    List<ShareStep> steps = new ArrayList<>();
    for (int i = 0; i < round.iterations(); i++) {
      long first = (round.firstIteration() + i) * batchSize;
      int size = (int) Math.min(batchSize, epochItems - first);
      int start = round.shareStart(size, share);
      int items = round.shareStart(size, share + 1) - start;
      double rate = round.learningRates().get(i);
      steps.add(new ShareStep(i, i + 1, first + start, items, rate, 1 / round.fraction(share)));
    }
    return steps;
  }

  /** Consecutive items in equal steps, each of at most one batch and two iterations. */
  private static List<ShareStep> merged(Round round, int share, int batchSize, long epochItems) {
    int iterations = round.iterations();
    long first = round.firstIteration() * batchSize;
    int ofRound = (int) Math.min((long) iterations * batchSize, epochItems - first);
    long start = round.shareStart(ofRound, share);
    long items = round.shareStart(ofRound, share + 1) - start;
    int count = (int) Math.max((items + batchSize - 1) / batchSize, (iterations + 1) / 2);
    double parts = (double) batchSize * count / items;
    List<ShareStep> steps = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int from = iterations * i / count;
      int to = iterations * (i + 1) / count;
      long before = items * i / count;
      int size = (int) (items * (i + 1) / count - before);
      double rate = round.learningRates().get(from) * iterations / count;
      steps.add(new ShareStep(from, to, first + start + before, size, rate, parts));
    }
    return steps;
  }
}
