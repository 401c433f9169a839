package io.trainyard.engine.trees;

import io.trainyard.data.item.SeedMixer;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Target encoding (Micci-Barreca, 2001): for each value of a category, how far the mean of one
 * output is from that of all rows. A tree could otherwise split off only one value at a time.
 */
final class TargetEncoding {
  /** A value counts as if it also had at most so many average rows. */
  private static final float MAX_SMOOTHING = 3;

  private static final float MIN_SMOOTHING = 0.1f;
  private static final int PARTS = 5;

  private final int first;
  private final int[] valueOf;
  private final double[][] sums;
  private final int[][] counts;
  private final double smoothing;

  /**
   * @param first the input of the first value
   * @param valueOf of each row; -1 if it has none
   * @param wanted the right output of each row
   */
  TargetEncoding(int first, int values, int[] valueOf, double[] wanted) {
    this.first = first;
    this.valueOf = valueOf;
    this.sums = new double[values][PARTS];
    this.counts = new int[values][PARTS];
    double mean = Arrays.stream(wanted).average().orElseThrow();
    for (int row = 0; row < valueOf.length; row++) {
      if (valueOf[row] >= 0) {
        sums[valueOf[row]][partOf(row)] += wanted[row] - mean;
        counts[valueOf[row]][partOf(row)]++;
      }
    }
    this.smoothing = smoothing(Arrays.stream(wanted).map(value -> value - mean).toArray());
  }

  /**
   * Empirical Bayes: the variance within values over that between them. Where a store decides the
   * label, two of its rows tell more than the mean of all.
   */
  private double smoothing(double[] deviations) {
    double all =
        Arrays.stream(deviations).map(deviation -> deviation * deviation).average().orElseThrow();
    double unexplained =
        IntStream.range(0, valueOf.length)
            .mapToDouble(
                row ->
                    deviations[row]
                        - (valueOf[row] < 0 ? 0 : mean(valueOf[row], partOf(row), MIN_SMOOTHING)))
            .map(error -> error * error)
            .average()
            .orElseThrow();
    return unexplained >= all
        ? MAX_SMOOTHING
        : Math.max(MIN_SMOOTHING, Math.min(MAX_SMOOTHING, unexplained / (all - unexplained)));
  }

  /** Without the row's own part of the rows, or its label would be among its inputs. */
  float ofRow(int row) {
    return valueOf[row] < 0 ? 0 : mean(valueOf[row], partOf(row), smoothing);
  }

  /** The numbers for new rows, as {@link TreeEnsemble} has them. */
  float[] numbers() {
    float[] numbers = new float[2 + sums.length];
    numbers[0] = first;
    numbers[1] = sums.length;
    for (int value = 0; value < sums.length; value++) {
      numbers[2 + value] = mean(value, -1, smoothing);
    }
    return numbers;
  }

  private float mean(int value, int withoutPart, double prior) {
    double sum = 0;
    int count = 0;
    for (int part = 0; part < PARTS; part++) {
      sum += part == withoutPart ? 0 : sums[value][part];
      count += part == withoutPart ? 0 : counts[value][part];
    }
    return (float) (sum / (count + prior));
  }

  private static int partOf(int row) {
    return (int) Long.remainderUnsigned(SeedMixer.mix(PARTS, row), PARTS);
  }
}
