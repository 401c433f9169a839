package io.trainyard.engine.targets;

import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import java.util.Arrays;
import java.util.List;

/** Accumulates the accuracy, the cross-entropy and the confusion matrix. It is not thread-safe. */
final class ClassificationEvaluator implements Evaluator {
  private final ClassificationTarget target;
  private final int[][] confusionMatrix;
  private double lossSum;
  private long items;

  ClassificationEvaluator(ClassificationTarget target) {
    this.target = target;
    this.confusionMatrix = new int[target.classCount()][target.classCount()];
  }

  @Override
  public void add(Batch batch, float[] probabilities) {
    for (int item = 0; item < batch.items(); item++) {
      int actual = batch.classOf(item);
      int offset = item * target.classCount();
      confusionMatrix[actual][target.mostProbable(probabilities, offset)]++;
      lossSum += CrossEntropyLoss.loss(probabilities[offset + actual]);
      items++;
    }
  }

  @Override
  public EvaluationResult result() {
    long correct = 0;
    for (int i = 0; i < target.classCount(); i++) {
      correct += confusionMatrix[i][i];
    }
    List<List<Integer>> rows =
        Arrays.stream(confusionMatrix).map(row -> Arrays.stream(row).boxed().toList()).toList();
    return new EvaluationResult(
        items,
        ScoreMetric.ACCURACY.of(items == 0 ? 0 : (double) correct / items),
        items == 0 ? 0 : lossSum / items,
        rows,
        null,
        null);
  }
}
