package io.trainyard.engine.targets;

import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import java.util.Arrays;
import java.util.List;

/** Counts which class the network takes each item for. Not thread-safe. */
final class ClassificationEvaluator implements Evaluator {
  private final ClassificationTarget classes;
  private final int[][] confusion;
  private double loss;
  private long items;

  ClassificationEvaluator(ClassificationTarget classes) {
    this.classes = classes;
    this.confusion = new int[classes.classCount()][classes.classCount()];
  }

  @Override
  public void add(Batch batch, float[] probabilities) {
    for (int item = 0; item < batch.items(); item++) {
      int actual = batch.classOf(item);
      int first = item * classes.classCount();
      confusion[actual][classes.mostProbable(probabilities, first)]++;
      loss += ClassificationTarget.loss(probabilities[first + actual]);
      items++;
    }
  }

  @Override
  public EvaluationResult result() {
    long right = 0;
    for (int i = 0; i < classes.classCount(); i++) {
      right += confusion[i][i];
    }
    List<List<Integer>> rows =
        Arrays.stream(confusion).map(row -> Arrays.stream(row).boxed().toList()).toList();
    return new EvaluationResult(
        items,
        ScoreMetric.ACCURACY.of(items == 0 ? 0 : (double) right / items),
        items == 0 ? 0 : loss / items,
        rows,
        null,
        null);
  }
}
