package io.trainyard.engine.extension.trees;

import io.trainyard.data.item.SeedMixer;
import io.trainyard.engine.model.trees.TreeEnsemble;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Target encoding (Micci-Barreca, 2001): each value of a category becomes the difference between
 * its mean target and that of all rows. Without it, a tree could split off only one value at a
 * time.
 */
final class TargetEncoding {
  /** The mean of a value is shrunk as if it also had at most this many average rows. */
  private static final float MAX_SMOOTHING = 3;

  private static final float MIN_SMOOTHING = 0.1f;
  private static final int FOLDS = 5;

  private final int firstInput;
  private final int[] valueOfRow;
  private final double[][] sums;
  private final int[][] counts;
  private final double smoothing;

  /**
   * Fits the encoding.
   *
   * @param firstInput the index of the category's first one-hot input
   * @param valueOfRow the index of the value in each row, or -1 if it has none
   * @param targets the target of each row
   */
  TargetEncoding(int firstInput, int valueCount, int[] valueOfRow, double[] targets) {
    this.firstInput = firstInput;
    this.valueOfRow = valueOfRow;
    this.sums = new double[valueCount][FOLDS];
    this.counts = new int[valueCount][FOLDS];
    double mean = Arrays.stream(targets).average().orElseThrow();
    for (int row = 0; row < valueOfRow.length; row++) {
      if (valueOfRow[row] >= 0) {
        sums[valueOfRow[row]][foldOf(row)] += targets[row] - mean;
        counts[valueOfRow[row]][foldOf(row)]++;
      }
    }
    this.smoothing = smoothing(Arrays.stream(targets).map(value -> value - mean).toArray());
  }

  /**
   * Returns the empirical Bayes smoothing: the variance within values divided by that between them.
   * If the category largely decides the label, two rows of a value say more than the overall mean.
   */
  private double smoothing(double[] deviations) {
    double totalVariance =
        Arrays.stream(deviations).map(deviation -> deviation * deviation).average().orElseThrow();
    double withinVariance =
        IntStream.range(0, valueOfRow.length)
            .mapToDouble(row ->
                deviations[row]
                    - (valueOfRow[row] < 0 ? 0 : mean(valueOfRow[row], foldOf(row), MIN_SMOOTHING)))
            .map(residual -> residual * residual)
            .average()
            .orElseThrow();
    return withinVariance >= totalVariance
        ? MAX_SMOOTHING
        : Math.max(
            MIN_SMOOTHING,
            Math.min(MAX_SMOOTHING, withinVariance / (totalVariance - withinVariance)));
  }

  /**
   * Returns the out-of-fold encoding of a training row, so that its label does not leak into its
   * features.
   */
  float ofRow(int row) {
    return valueOfRow[row] < 0 ? 0 : mean(valueOfRow[row], foldOf(row), smoothing);
  }

  /** Returns the encoding for new rows in the format of {@link TreeEnsemble}. */
  float[] toFloats() {
    float[] floats = new float[2 + sums.length];
    floats[0] = firstInput;
    floats[1] = sums.length;
    for (int value = 0; value < sums.length; value++) {
      floats[2 + value] = mean(value, -1, smoothing);
    }
    return floats;
  }

  private float mean(int value, int excludedFold, double prior) {
    double sum = 0;
    int count = 0;
    for (int fold = 0; fold < FOLDS; fold++) {
      sum += fold == excludedFold ? 0 : sums[value][fold];
      count += fold == excludedFold ? 0 : counts[value][fold];
    }
    return (float) (sum / (count + prior));
  }

  private static int foldOf(int row) {
    return (int) Long.remainderUnsigned(SeedMixer.mix(FOLDS, row), FOLDS);
  }
}
