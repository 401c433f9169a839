package io.trainyard.data.table.column;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.Dashes;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Decides whether the label of a table is classes or a number. */
final class NumberLabelDetection {
  /** Up to this many different numbers are always classes. */
  private static final int ALWAYS_CLASSES = 5;

  /** Up to this many different numbers are classes if they repeat. */
  private static final int FEW = 20;

  static final String DATES =
      "Column %s has dates or times: to predict them, write them as numbers, such as days or minutes.";

  private static final String MIXED_UNITS =
      "Column %s has numbers in different units: write them as plain numbers in one unit.";

  /** Last words in the names of quantities that people often predict. */
  private static final Set<String> QUANTITY_NAMES =
      Set.of(
          """
          price cost costs charges rent salary wage sales revenue profit demand
          consumption strength yield count quantity preis kosten miete gehalt umsatz
          verbrauch prix precio preço prezzo cena цена 价格 価格 가격
          """
              .strip()
              .split("\\s", -1));

  /** Matches amounts such as 12, $250k or 1.5 kg. */
  private static final Pattern AMOUNT = Pattern.compile("[-+\\p{Sc} ]*+\\d[\\d.,' ]*+\\D{0,4}");

  /** The most that neighbouring counts differ, as a fraction of how much any two counts do. */
  private static final double MAX_ROUGHNESS = 0.4;

  /** Each end is one in this many values. */
  private static final int ENDS = 8;

  /** An end has at most this fraction of the rows of the fullest stretch of its length. */
  private static final double THIN = 2.0 / 3;

  private NumberLabelDetection() {}

  /**
   * Returns the column as the label. Throws INVALID_DATASET if it cannot be one.
   *
   * @param asked null for what the cells suggest
   */
  static TableColumn asLabel(TableColumn column, @Nullable LabelKind asked) {
    if (asked == LabelKind.NUMBER || (asked == null && isNumber(column))) {
      check(column);
      return column.asNumberLabel();
    }
    return column.asClass();
  }

  /** Returns whether the column is a number, and its name ends with a word such as price. */
  static boolean isNamedQuantity(TableColumn column) {
    return hasQuantityName(column) && isNumber(column);
  }

  private static boolean hasQuantityName(TableColumn column) {
    return QUANTITY_NAMES.contains(UninformativeColumns.lastWord(column.name()));
  }

  /** Returns whether a label that is read as classes may well be meant as a number. */
  static boolean mayBeQuantity(TableColumn label) {
    ColumnProfile profile = label.profile();
    int different = profile.texts().size();
    boolean likely =
        hasQuantityName(label)
            ? different > 2
            : different > (profile.numbers().range(false).isWhole() ? FEW : ALWAYS_CLASSES);
    return likely
        && profile.areMost(profile.numbers().count())
        && !profile.hasMixedUnits()
        && !hasCodeName(label);
  }

  /** Throws INVALID_DATASET for many different numbers that cannot be read as one quantity. */
  static void checkReadable(TableColumn column) {
    ColumnProfile profile = column.profile();
    long amounts = profile.someTexts().stream().filter(AMOUNT.asMatchPredicate()).count();
    boolean numbers = amounts > 0 && Shares.isThirdOrMore(amounts, profile.texts().size());
    boolean many =
        profile.hasManyTexts()
            || (profile.texts().size() > FEW
                && profile.values()
                    < (long) ClassColumn.MIN_ROWS_OF_NUMBER * profile.texts().size());
    if (column.use() == ColumnUse.CATEGORY && numbers && many) {
      throw DatasetErrors.invalidOption(
          "predict",
          profile.hasMixedUnits() || profile.numbers().count() == 0
              ? MIXED_UNITS.formatted(column.name())
              : ("Column %s mixes numbers and words: set the option predict (--predict) to number to"
                      + " leave out the rows with words, or to classes.")
                  .formatted(column.name()));
    }
  }

  static boolean isNumber(TableColumn column) {
    if (column.use() != ColumnUse.NUMBER) {
      return false;
    }
    if (ClassColumn.isQuantity(column)) {
      return true;
    }
    int different = column.profile().texts().size();
    boolean repeated = column.profile().values() >= 2L * different;
    return different > (repeated ? FEW : ALWAYS_CLASSES)
        && (!hasCodes(column, repeated) || isNumberByCounts(column));
  }

  /** Returns whether numbers that could be the codes of classes are spread like a quantity. */
  static boolean isNumberByCounts(TableColumn column) {
    return column.profile().texts().size() > FEW
        && !ClassColumn.isQuantity(column)
        && !hasCodeName(column)
        && hasCodes(column, /* repeated= */ true)
        && countsFormHill(column);
  }

  /**
   * Returns whether the counts of the numbers rise and fall smoothly, as those of a score do. Those
   * of classes are equal or unrelated to their order. Counts that only fall prove nothing, because
   * classes are often numbered by frequency.
   *
   * @param column with more than 20 whole numbers that count from 0 or 1
   */
  private static boolean countsFormHill(TableColumn column) {
    long[] counts = counts(column);
    int length = Math.max(1, counts.length / ENDS);
    long[] stretches =
        IntStream.rangeClosed(0, counts.length - length)
            .mapToLong(from -> Arrays.stream(counts, from, from + length).sum())
            .toArray();
    long fullerEnd = Math.max(stretches[0], stretches[stretches.length - 1]);
    return fullerEnd < THIN * Arrays.stream(stretches).max().orElseThrow() && areSmooth(counts);
  }

  private static long[] counts(TableColumn column) {
    CellParser parser =
        Dashes.asZero(column.zeros(), CellParser.of(Objects.requireNonNull(column.syntax())));
    WordCounts texts = column.profile().texts();
    NumberProfile range = column.range();
    long[] counts = new long[(int) range.width() + 1];
    for (int i = 0; i < texts.size(); i++) {
      double place = parser.parse(texts.word(i)) - range.lowest();
      // Gaps are NaN or outside the range.
      if (place >= 0 && place < counts.length) {
        counts[(int) place] += texts.count(i);
      }
    }
    return counts;
  }

  /**
   * Uses von Neumann's ratio (1941) on square roots, whose noise is the same for small and large
   * counts.
   */
  private static boolean areSmooth(long[] counts) {
    double[] roots = Arrays.stream(counts).mapToDouble(Math::sqrt).toArray();
    double mean = Arrays.stream(roots).average().orElseThrow();
    double spread = Arrays.stream(roots).map(root -> (root - mean) * (root - mean)).sum();
    double steps =
        IntStream.range(1, roots.length)
            .mapToDouble(i -> (roots[i] - roots[i - 1]) * (roots[i] - roots[i - 1]))
            .sum();
    return steps < MAX_ROUGHNESS * 2 * spread;
  }

  private static boolean hasCodeName(TableColumn column) {
    return ClassColumn.hasClassName(column) || UninformativeColumns.isIdName(column.name());
  }

  /** Returns whether the numbers stand for classes: the name says so, or they count from 0 or 1. */
  static boolean hasCodes(TableColumn column, boolean repeated) {
    NumberProfile range = column.range();
    boolean named = hasCodeName(column);
    boolean counted =
        (range.lowest() == 0 || range.lowest() == 1)
            && range.highest() <= column.profile().texts().size();
    return range.isWhole() && ((named && repeated) || (counted && !hasQuantityName(column)));
  }

  private static void check(TableColumn column) {
    if (column.use() != ColumnUse.NUMBER) {
      String fault =
          column.use() == ColumnUse.DATE
              ? DATES
              : column.profile().hasMixedUnits()
                  ? MIXED_UNITS
                  : "Column %s does not have numbers, so it cannot be predicted as a number.";
      throw DatasetErrors.invalidOption(
          "predict", String.format(Locale.ROOT, fault, column.name()));
    }
    if (column.range().width() == 0) {
      String only = Words.printable(column.lowest());
      throw DatasetErrors.invalidOption(
              "label",
              "Column %s has one value only, %s, so there is nothing to learn."
                  .formatted(column.name(), only))
          .withReason(ReasonCode.ONE_CLASS, only);
    }
  }
}
