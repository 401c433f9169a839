package io.trainyard.engine.targets;

import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Counts which class the network takes each item for. Not thread-safe. */
final class ClassEvaluator implements Evaluator {
  /** Keeps the loss finite if the actual class has probability 0. */
  private static final double MIN_PROBABILITY = 1e-10;

  private final int classes;
  private final int[][] confusion;
  private double loss;
  private long items;

  ClassEvaluator(int classes) {
    this.classes = classes;
    this.confusion = new int[classes][classes];
  }

  @Override
  public void add(Batch batch, float[] probabilities) {
    for (int item = 0; item < batch.items(); item++) {
      int actual = batch.labels()[item];
      int first = item * classes;
      confusion[actual][mostProbableClass(probabilities, first)]++;
      loss -= Math.log(Math.max(probabilities[first + actual], MIN_PROBABILITY));
      items++;
    }
  }

  @Override
  public EvaluationResult result() {
    long right = 0;
    for (int i = 0; i < classes; i++) {
      right += confusion[i][i];
    }
    List<List<Integer>> rows =
        Arrays.stream(confusion)
            .map(row -> Arrays.stream(row).boxed().collect(Collectors.toList()))
            .collect(Collectors.toList());
    return new EvaluationResult(
        items,
        ScoreMetric.ACCURACY.of(items == 0 ? 0 : (double) right / items),
        items == 0 ? 0 : loss / items,
        rows);
  }

  private int mostProbableClass(float[] probabilities, int first) {
    int best = 0;
    for (int i = 1; i < classes; i++) {
      if (probabilities[first + i] > probabilities[first + best]) {
        best = i;
      }
    }
    return best;
  }
}
