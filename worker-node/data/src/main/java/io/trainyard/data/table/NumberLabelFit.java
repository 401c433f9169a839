package io.trainyard.data.table;

import io.trainyard.contract.dataset.NumberLabel;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import org.jspecify.annotations.Nullable;

/** Chooses how a label that is a number is stored and trained on. */
final class NumberLabelFit {
  /** An outlier is this many times farther from the usual values than those are apart. */
  private static final int WILD = 5;

  /** The usual values are all but one in this many at each end. */
  private static final int TRIMMED = 100;

  private static final double SKEWED = 1;

  private NumberLabelFit() {}

  /**
   * @param sorted the values of the training split, at least two different ones
   * @param all the values of all splits
   */
  static NumberLabel of(double[] sorted, DoubleSummaryStatistics all) {
    double median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    double[] tame = tamed(sorted);
    double spread =
        Arrays.stream(tame).map(value -> Math.abs(value - median)).average().orElseThrow();
    Double offset = logOffset(tame);
    double[] learned = offset == null ? tame : logarithms(tame, offset);
    return new NumberLabel(
        median,
        new NumberLabel.Levels(all.getMin(), all.getMax(), median, spread),
        new NumberLabel.Targets(
            tame[0], tame[tame.length - 1], offset, mean(learned), Math.sqrt(moment(learned, 2))));
  }

  /** Replaces each outlier with the nearest usual value. */
  private static double[] tamed(double[] sorted) {
    // Among many zeros, a hundredth of all values would be a large part of the others.
    int cut =
        (int) Math.max(1, Arrays.stream(sorted).filter(value -> value != 0).count() / TRIMMED);
    double low = sorted[cut];
    double high = sorted[sorted.length - 1 - cut];
    if (low >= high) {
      return sorted;
    }
    double room = WILD * (high - low);
    DoubleSummaryStatistics usual =
        Arrays.stream(sorted)
            .filter(value -> value >= low - room && value <= high + room)
            .summaryStatistics();
    return Arrays.stream(sorted)
        .map(value -> Math.max(usual.getMin(), Math.min(usual.getMax(), value)))
        .toArray();
  }

  /** Returns null unless the values are skewed, and their logarithms much less so. */
  private static @Nullable Double logOffset(double[] sorted) {
    double skew = skew(sorted);
    if (sorted[0] < 0 || skew < SKEWED) {
      return null;
    }
    double offset =
        sorted[0] > 0 ? 0 : Arrays.stream(sorted).filter(value -> value > 0).min().orElseThrow();
    return Math.abs(skew(logarithms(sorted, offset))) < skew / 2 ? offset : null;
  }

  private static double[] logarithms(double[] values, double offset) {
    return Arrays.stream(values).map(value -> StrictMath.log(value + offset)).toArray();
  }

  private static double skew(double[] values) {
    return moment(values, 3) / StrictMath.pow(moment(values, 2), 1.5);
  }

  private static double moment(double[] values, int power) {
    double mean = mean(values);
    return mean(Arrays.stream(values).map(value -> StrictMath.pow(value - mean, power)).toArray());
  }

  private static double mean(double[] values) {
    return Arrays.stream(values).average().orElseThrow();
  }
}
