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
   * @param warnings gets one if a value is wild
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
    NumberLabel label = NumberLabelFit.of(sorted, all);
    warnings.addAll(warnings(column, label));
    return label;
  }

  /**
   * Fits the scale again if a later version of a dataset has training labels beyond it.
   *
   * @param values those of all splits, the training split first
   * @param warnings gets one if a value is wild
   */
  public static NumberLabel refit(
      String column, NumberLabel old, double[] values, int training, List<String> warnings) {
    double[] sorted = Arrays.stream(values, 0, training).sorted().toArray();
    boolean beyond =
        sorted[0] < old.targets().lowest() || sorted[training - 1] > old.targets().highest();
    if (!beyond || sorted[0] == sorted[training - 1]) {
      return old;
    }
    NumberLabel label = NumberLabelFit.of(sorted, Arrays.stream(values).summaryStatistics());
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
}
