package io.trainyard.engine.tags;

import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Evaluator;
import java.util.List;

/**
 * Measures the micro F1 of a network that has no thresholds yet. With a threshold of 0.5, it would
 * never predict a rare tag, and all epochs would score the same. So this uses the threshold that
 * maximises the F1 expected from the network's own probabilities, without looking at labels. It is
 * not thread-safe.
 */
final class MultiLabelEvaluator implements Evaluator {
  private static final int BINS = 50;

  private final int tagCount;
  private final double[] predictionsByBin = new double[BINS];
  private final double[] positivesByBin = new double[BINS];
  private final double[] probabilitySumByBin = new double[BINS];
  private double positives;
  private double probabilitySum;
  private double lossSum;
  private long items;

  MultiLabelEvaluator(int tagCount) {
    this.tagCount = tagCount;
  }

  @Override
  public void add(Batch batch, float[] probabilities) {
    count(batch, probabilities);
    for (int i = 0; i < batch.items() * tagCount; i++) {
      lossSum += BinaryCrossEntropyLoss.loss(batch.labels()[i], probabilities[i]);
    }
  }

  /** Adds probabilities to the histograms without computing their loss. */
  void count(Batch batch, float[] probabilities) {
    for (int i = 0; i < batch.items() * tagCount; i++) {
      int bin = Math.min(BINS - 1, (int) (probabilities[i] * BINS));
      predictionsByBin[bin]++;
      positivesByBin[bin] += batch.labels()[i];
      positives += batch.labels()[i];
      probabilitySumByBin[bin] += probabilities[i];
      probabilitySum += probabilities[i];
    }
    items += batch.items();
  }

  @Override
  public EvaluationResult result() {
    double predicted = 0;
    double truePositives = 0;
    double expectedTruePositives = 0;
    double bestExpectedF1 = 0;
    double f1 = 0;
    for (int bin = BINS - 1; bin > 0; bin--) {
      predicted += predictionsByBin[bin];
      truePositives += positivesByBin[bin];
      expectedTruePositives += probabilitySumByBin[bin];
      double expectedF1 = f1(expectedTruePositives, predicted, probabilitySum);
      if (expectedF1 > bestExpectedF1) {
        bestExpectedF1 = expectedF1;
        f1 = f1(truePositives, predicted, positives);
      }
    }
    return new EvaluationResult(
        items, ScoreMetric.F1.of(f1), lossSum / Math.max(1, items), List.of(), null, null);
  }

  static double f1(double truePositives, double predicted, double actual) {
    return truePositives == 0 ? 0 : 2 * truePositives / (predicted + actual);
  }

  /** Returns the best micro F1 that predicting the same tags for all items can reach. */
  static double baselineF1(List<ClassFigures> tags, int items) {
    long[] counts = tags.stream().mapToLong(ClassFigures::items).sorted().toArray();
    double actual = (double) tags.stream().mapToLong(ClassFigures::items).sum();
    double best = 0;
    double truePositives = 0;
    for (int predictedTags = 1; predictedTags <= counts.length; predictedTags++) {
      truePositives += (double) counts[counts.length - predictedTags];
      best = Math.max(best, 2 * truePositives / ((double) predictedTags * items + actual));
    }
    return best;
  }
}
