package io.trainyard.engine.train.parallel;

import java.util.ArrayList;
import java.util.List;

/**
 * One step of the optimizer within a worker's share of a round.
 *
 * @param fromIteration the first of the round's iterations that it stands for
 * @param toIteration the iteration after the last of them
 * @param firstItem in the order of the epoch
 * @param items 0 if a batch has fewer items than there are shares
 * @param stepsPerBatch how many such steps have the items of a whole batch
 */
record ShardStep(
    int fromIteration,
    int toIteration,
    long firstItem,
    int items,
    double learningRate,
    double stepsPerBatch) {

  /** The steps of a share, in their order. */
  static List<ShardStep> of(Round round, int share, int batchSize, long epochItems) {
    return round.mergesSteps() && round.iterations() > 1
        ? merged(round, share, batchSize, epochItems)
        : oneForEachBatch(round, share, batchSize, epochItems);
  }

  private static List<ShardStep> oneForEachBatch(
      Round round, int share, int batchSize, long epochItems) {
    List<ShardStep> steps = new ArrayList<>();
    for (int i = 0; i < round.iterations(); i++) {
      long first = (round.firstIteration() + i) * batchSize;
      int size = (int) Math.min(batchSize, epochItems - first);
      int start = round.shardStart(size, share);
      int items = round.shardStart(size, share + 1) - start;
      double rate = round.learningRates().get(i);
      steps.add(new ShardStep(i, i + 1, first + start, items, rate, 1 / round.fraction(share)));
    }
    return steps;
  }

  /** Consecutive items in equal steps, each of at most one batch and two iterations. */
  private static List<ShardStep> merged(Round round, int share, int batchSize, long epochItems) {
    int iterations = round.iterations();
    long first = round.firstIteration() * batchSize;
    int ofRound = (int) Math.min((long) iterations * batchSize, epochItems - first);
    long start = round.shardStart(ofRound, share);
    long items = round.shardStart(ofRound, share + 1) - start;
    int count = (int) Math.max((items + batchSize - 1) / batchSize, (iterations + 1) / 2);
    double parts = (double) batchSize * count / items;
    List<ShardStep> steps = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int from = iterations * i / count;
      int to = iterations * (i + 1) / count;
      long before = items * i / count;
      int size = (int) (items * (i + 1) / count - before);
      double rate = round.learningRates().get(from) * iterations / count;
      steps.add(new ShardStep(from, to, first + start + before, size, rate, parts));
    }
    return steps;
  }
}
