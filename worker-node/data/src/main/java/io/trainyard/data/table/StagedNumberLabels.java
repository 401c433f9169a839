package io.trainyard.data.table;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.table.cell.CellParser;
import java.io.IOException;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Reads the labels that are numbers, which are the last bytes of staged rows or pictures. */
public final class StagedNumberLabels {
  private static final int DIGITS = 6;

  /** Fitting holds several copies of the values, so it gets a sample of larger splits. */
  private static final int MAX_FITTED = 1_000_000;

  private StagedNumberLabels() {}

  public static double value(StagedItems rows, long index) throws IOException {
    return rows.lastDouble(index);
  }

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

  /** Throws INVALID_DATASET if all rows of the training split have the same value. */
  public static NumberLabel fit(
      String column,
      StagedItems rows,
      SplitAssignment splits,
      Optional<StagedItems> validation,
      Optional<StagedItems> test)
      throws IOException {
    DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    DoubleStream.Builder training = DoubleStream.builder();
    SplittableRandom random = new SplittableRandom(0);
    long step = 1 + splits.size(Split.TRAINING) / MAX_FITTED;
    for (long index = 0; index < rows.items(); index++) {
      double value = value(rows, index);
      all.accept(value);
      if (splits.splitOf(index) == Split.TRAINING && random.nextLong(step) == 0) {
        training.add(value);
      }
    }
    for (StagedItems others : Stream.concat(validation.stream(), test.stream()).toList()) {
      for (long index = 0; index < others.items(); index++) {
        all.accept(value(others, index));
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
    return NumberLabelFit.of(sorted, all);
  }

  /** Names a value that lies farther out than twice the width of the usual ones. */
  public static List<String> warnings(String column, NumberLabel label) {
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
