package io.trainyard.engine.architecture;

import io.trainyard.data.item.Batch;
import io.trainyard.engine.targets.Target;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Estimates how much each column says about the label, so that a network with few rows does not
 * overfit to useless columns. It runs a few passes of boosting with the means of each column's
 * bins: once the effect of strong columns is subtracted, weaker ones show. Not thread-safe.
 */
final class ColumnRelevance {
  private static final int BINS = 8;
  private static final int PASSES = 3;
  private static final double SHRINKAGE = 0.5;

  /** With more classes, several share one output, which bounds the time. */
  private static final int MAX_OUTPUTS = 16;

  /** No weight is 0, because a column may matter only together with another one. */
  private static final double MIN_WEIGHT = 0.1;

  private final int items;
  private final int outputs;
  private final double[] residuals;

  private ColumnRelevance(Batch sample, Target target) {
    this.items = sample.items();
    this.outputs = Math.min(MAX_OUTPUTS, target.outputSize());
    this.residuals = new double[items * outputs];
    float[] targets = new float[items * target.outputSize()];
    target.encodeTargets(sample, targets);
    for (int i = 0; i < targets.length; i++) {
      residuals[i / target.outputSize() * outputs + i % target.outputSize() % outputs] +=
          targets[i];
    }
    subtractMeans(new byte[items], 1);
  }

  /**
   * Returns a weight for each column. Their mean square is 1.
   *
   * @param bins for each column, the result of {@link #bins}
   */
  static double[] weights(Batch sample, Target target, List<byte[]> bins) {
    double[] gains = new ColumnRelevance(sample, target).gains(bins);
    double maxGain = Arrays.stream(gains).max().orElseThrow();
    double[] weights =
        Arrays.stream(gains)
            .map(gain ->
                maxGain > 0 ? Math.max(MIN_WEIGHT, Math.sqrt(Math.sqrt(gain / maxGain))) : 1)
            .toArray();
    double size = Math.sqrt(Arrays.stream(weights).map(w -> w * w).average().orElseThrow());
    return Arrays.stream(weights).map(weight -> weight / size).toArray();
  }

  /**
   * Returns the quantile bin of each value. Equal values use their middle rank, which gives rare
   * values a bin of their own.
   */
  static byte[] bins(float[] values, float[] sorted) {
    byte[] bins = new byte[values.length];
    for (int i = 0; i < bins.length; i++) {
      int ranks = countBelow(sorted, values[i]) + countBelow(sorted, Math.nextUp(values[i]));
      bins[i] = (byte) (BINS * ranks / (2 * sorted.length + 1));
    }
    return bins;
  }

  private static int countBelow(float[] sorted, float limit) {
    int low = 0;
    int high = sorted.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (sorted[middle] < limit) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns the largest gain of each column, alone or after other columns are subtracted. */
  private double[] gains(List<byte[]> bins) {
    double[] gains = bins.stream().mapToDouble(this::gain).toArray();
    for (int pass = 0; pass < PASSES; pass++) {
      double[] now = bins.stream().mapToDouble(this::gain).toArray();
      Comparator<Integer> bestFirst = Comparator.comparingDouble(column -> -now[column]);
      for (int column : IntStream.range(0, now.length).boxed().sorted(bestFirst).toList()) {
        double gain = gain(bins.get(column));
        if (gain > 0) {
          gains[column] = Math.max(gains[column], gain);
          subtractMeans(bins.get(column), SHRINKAGE);
        }
      }
    }
    return gains;
  }

  /**
   * Returns the sum of squares that the bins' means explain, minus what noise would explain (its
   * mean plus two standard deviations).
   */
  private double gain(byte[] bins) {
    int[] counts = new int[BINS];
    double[] means = means(bins, counts);
    double explained = 0;
    for (int i = 0; i < means.length; i++) {
      explained += counts[i / outputs] * means[i] * means[i];
    }
    double squares = 0;
    for (double residual : residuals) {
      squares += residual * residual;
    }
    long degreesOfFreedom = Arrays.stream(counts).filter(count -> count > 0).count() - 1;
    double noiseThreshold =
        degreesOfFreedom + 2 * Math.sqrt(2.0 * degreesOfFreedom / Math.max(1, outputs - 1));
    return degreesOfFreedom == 0 ? 0 : Math.max(0, explained - noiseThreshold * squares / items);
  }

  private void subtractMeans(byte[] bins, double shrinkage) {
    double[] means = means(bins, new int[BINS]);
    for (int item = 0; item < items; item++) {
      for (int output = 0; output < outputs; output++) {
        residuals[item * outputs + output] -= shrinkage * means[bins[item] * outputs + output];
      }
    }
  }

  /**
   * Returns the mean residuals as (bin, output), and writes the size of each bin into the counts.
   */
  private double[] means(byte[] bins, int[] counts) {
    double[] means = new double[BINS * outputs];
    for (int item = 0; item < items; item++) {
      counts[bins[item]]++;
      for (int output = 0; output < outputs; output++) {
        means[bins[item] * outputs + output] += residuals[item * outputs + output];
      }
    }
    Arrays.setAll(means, i -> means[i] / Math.max(1, counts[i / outputs]));
    return means;
  }
}
