package io.trainyard.engine.tags;

import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Evaluator;
import java.util.List;

/**
 * Measures the micro F1 of a network that has no thresholds yet. At one half, it would give no rare
 * tag, and all its epochs would look alike. So the threshold is the one from which its own
 * probabilities promise the best F1; no label has a say in it. Not thread-safe.
 */
final class MultiLabelEvaluator implements Evaluator {
  private static final int BINS = 50;

  private final int tags;
  private final double[] answered = new double[BINS];
  private final double[] right = new double[BINS];
  private final double[] promised = new double[BINS];
  private double allRight;
  private double allPromised;
  private double loss;
  private long items;

  MultiLabelEvaluator(int tags) {
    this.tags = tags;
  }

  @Override
  public void add(Batch batch, float[] answers) {
    count(batch, answers);
    for (int i = 0; i < batch.items() * tags; i++) {
      loss += MultiLabelTarget.loss(batch.labels()[i], answers[i]);
    }
  }

  /** Adds answers without their loss. */
  void count(Batch batch, float[] answers) {
    for (int i = 0; i < batch.items() * tags; i++) {
      int bin = Math.min(BINS - 1, (int) (answers[i] * BINS));
      answered[bin]++;
      right[bin] += batch.labels()[i];
      allRight += batch.labels()[i];
      promised[bin] += answers[i];
      allPromised += answers[i];
    }
    items += batch.items();
  }

  @Override
  public EvaluationResult result() {
    double given = 0;
    double found = 0;
    double expected = 0;
    double bestPromise = 0;
    double f1 = 0;
    for (int bin = BINS - 1; bin > 0; bin--) {
      given += answered[bin];
      found += right[bin];
      expected += promised[bin];
      double promise = f1(expected, given, allPromised);
      if (promise > bestPromise) {
        bestPromise = promise;
        f1 = f1(found, given, allRight);
      }
    }
    return new EvaluationResult(
        items, ScoreMetric.F1.of(f1), loss / Math.max(1, items), List.of(), null, null);
  }

  static double f1(double found, double given, double actual) {
    return found == 0 ? 0 : 2 * found / (given + actual);
  }
}
