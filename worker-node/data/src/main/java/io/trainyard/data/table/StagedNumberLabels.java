package io.trainyard.data.table;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.StagedPool;
import io.trainyard.data.table.cell.CellParser;
import java.io.IOException;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** Reads the labels that are numbers, which are the last bytes of staged rows or pictures. */
public final class StagedNumberLabels {
  private static final int DIGITS = 6;

  /** Fitting holds several copies of the values, so it gets a sample of larger splits. */
  private static final int MAX_FITTED = 1_000_000;

  /** An outlier is this many times farther from the usual values than those are apart. */
  private static final int WILD = 5;

  /** The usual values are all but one in this many at each end. */
  private static final int TRIMMED = 100;

  private static final double SKEWED = 1;

  private StagedNumberLabels() {}

  /** Reads the name of a folder, or a number from a table. Throws INVALID_DATASET if it is none. */
  public static double ofName(String name) {
    double value = CellParser.of(NumericColumnFormat.DECIMAL_POINT).parse(name);
    if (Double.isNaN(value) || Math.abs(value) > NumberLabel.MAX_VALUE) {
      throw DatasetErrors.invalidOption(
          "predict",
          "The label \"%s\" is no number: name the folders by their numbers, or predict classes."
              .formatted(Words.printable(name)));
    }
    return value;
  }

  /**
   * Returns null unless the label is a number. Throws INVALID_DATASET if all rows of the training
   * split have the same value.
   *
   * @param warnings receives a warning if a value is an extreme outlier
   */
  public static @Nullable NumberLabel fit(
      String column, StagedPool pool, SplitAssignment splits, List<String> warnings)
      throws IOException {
    if (!pool.numberLabel()) {
      return null;
    }
    DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    DoubleStream.Builder training = DoubleStream.builder();
    SplittableRandom random = new SplittableRandom(0);
    long step = 1 + splits.size(Split.TRAINING) / MAX_FITTED;
    for (int index = 0; index < pool.size(); index++) {
      double value = pool.labelValue(index);
      all.accept(value);
      boolean learned = index < pool.unsplit() && splits.splitOf(index) == Split.TRAINING;
      if (learned && random.nextLong(step) == 0) {
        training.add(value);
      }
    }

    double[] sorted = training.build().sorted().toArray();
    if (sorted.length == 0 || sorted[sorted.length - 1] - sorted[0] < 1 / NumberLabel.MAX_VALUE) {
      String only = Words.number(sorted.length == 0 ? all.getMin() : sorted[0], DIGITS);
      throw DatasetErrors.invalidOption(
              "label",
              "All training items have %s as their %s, so there is nothing to learn."
                  .formatted(only, column))
          .withReason(ReasonCode.ONE_CLASS, only);
    }
    NumberLabel label = scaleOf(sorted, all);
    warnings.addAll(warnings(column, label));
    return label;
  }

  /**
   * Fits the scale again if a later version of a dataset has training labels beyond it.
   *
   * @param values those of all splits, the training split first
   * @param warnings receives a warning if a value is an extreme outlier
   */
  public static NumberLabel refit(
      String column, NumberLabel old, double[] values, int training, List<String> warnings) {
    double[] sorted = Arrays.stream(values, 0, training).sorted().toArray();
    boolean beyond =
        sorted[0] < old.targets().lowest() || sorted[training - 1] > old.targets().highest();
    if (!beyond || sorted[0] == sorted[training - 1]) {
      return old;
    }
    NumberLabel label = scaleOf(sorted, Arrays.stream(values).summaryStatistics());
    warnings.addAll(warnings(column, label));
    return label;
  }

  /** Names a value that lies farther out than twice the width of the usual ones. */
  private static List<String> warnings(String column, NumberLabel label) {
    NumberLabel.Targets usual = label.targets();
    double below = usual.lowest() - label.levels().lowest();
    double above = label.levels().highest() - usual.highest();
    if (Math.max(below, above) <= 2 * (usual.highest() - usual.lowest())) {
      return List.of();
    }
    return List.of(
        ImportNote.WILD_LABEL.sentence(
            column,
            Words.number(
                above > below ? label.levels().highest() : label.levels().lowest(), DIGITS),
            Words.number(usual.lowest(), DIGITS),
            Words.number(usual.highest(), DIGITS)));
  }

  /**
   * Chooses how the label is stored and trained on.
   *
   * @param sorted the values of the training split, at least two different ones
   * @param all the values of all splits
   */
  private static NumberLabel scaleOf(double[] sorted, DoubleSummaryStatistics all) {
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
