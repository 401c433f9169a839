package io.trainyard.engine.train.parallel;

import java.util.ArrayList;
import java.util.List;

/**
 * One optimizer step within a worker's shard of a round.
 *
 * @param fromIteration the first iteration of the round that the step stands for
 * @param toIteration the iteration after the last one that it stands for
 * @param firstItem the position of its first item in the shuffled epoch
 * @param items the number of its items; 0 if a batch has fewer items than there are shards
 * @param shardsPerBatch the size of a whole batch, divided by the planned size of this step
 */
record ShardStep(
    int fromIteration,
    int toIteration,
    long firstItem,
    int items,
    double learningRate,
    double shardsPerBatch) {

  /** Returns the steps of a shard, in order. */
  static List<ShardStep> of(Round round, int shard, int batchSize, long epochItems) {
    return round.mergesSteps() && round.iterations() > 1
        ? merged(round, shard, batchSize, epochItems)
        : oneForEachBatch(round, shard, batchSize, epochItems);
  }

  private static List<ShardStep> oneForEachBatch(
      Round round, int shard, int batchSize, long epochItems) {
    List<ShardStep> steps = new ArrayList<>();
    for (int i = 0; i < round.iterations(); i++) {
      long first = (round.firstIteration() + i) * batchSize;
      int size = (int) Math.min(batchSize, epochItems - first);
      int start = round.shardStart(size, shard);
      int items = round.shardStart(size, shard + 1) - start;
      double learningRate = round.learningRates().get(i);
      steps.add(
          new ShardStep(i, i + 1, first + start, items, learningRate, 1 / round.fraction(shard)));
    }
    return steps;
  }

  /**
   * Cuts a shard of consecutive items into equal steps. Each has at most one batch of items and
   * stands for at most two iterations. The learning rate rises by the factor by which there are
   * fewer steps.
   */
  private static List<ShardStep> merged(Round round, int shard, int batchSize, long epochItems) {
    int iterations = round.iterations();
    long first = round.firstIteration() * batchSize;
    int roundItems = (int) Math.min((long) iterations * batchSize, epochItems - first);
    long start = round.shardStart(roundItems, shard);
    long items = round.shardStart(roundItems, shard + 1) - start;
    int stepCount = (int) Math.max((items + batchSize - 1) / batchSize, (iterations + 1) / 2);
    double shardsPerBatch = (double) batchSize * stepCount / items;
    List<ShardStep> steps = new ArrayList<>();
    for (int i = 0; i < stepCount; i++) {
      int from = iterations * i / stepCount;
      int to = iterations * (i + 1) / stepCount;
      long itemsBefore = items * i / stepCount;
      int size = (int) (items * (i + 1) / stepCount - itemsBefore);
      double learningRate = round.learningRates().get(from) * iterations / stepCount;
      steps.add(
          new ShardStep(from, to, first + start + itemsBefore, size, learningRate, shardsPerBatch));
    }
    return steps;
  }
}
