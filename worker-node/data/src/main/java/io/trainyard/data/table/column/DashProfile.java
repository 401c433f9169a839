package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.ZeroCells;
import io.trainyard.data.table.cell.CellText;
import io.trainyard.data.table.cell.Dashes;
import io.trainyard.data.table.cell.NumberCells;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The dashes among the cells of a column, and whether they stand for 0. Not thread-safe. */
final class DashProfile {
  /** The accounting format of a spreadsheet leaves room for the cents behind its dash. */
  private static final int PADDING = 3;

  private static final Pattern NEGATIVE = Pattern.compile(".*\\(.*\\d.*\\).*");
  private static final Pattern THOUSANDS =
      Pattern.compile(".*\\d[.,'\u2019\\h]\\d{3}([.,]\\d\\d)?\\D*");

  private long withCurrency;
  private long bare;
  private boolean padded;
  private String example = "";

  /** Looks at a cell before it loses its blanks. */
  void see(CellText cell) {
    padded =
        padded || (cell.length() == 1 && cell.blanksBehind() >= PADDING && Dashes.isBare(cell));
  }

  /** Counts a text that is no number; returns whether it is a dash with a currency. */
  boolean add(CharSequence text, long cells) {
    if (Dashes.hasCurrency(text)) {
      withCurrency += cells;
      example = text.toString();
      return true;
    }
    if (Dashes.isBare(text)) {
      bare += cells;
      example = withCurrency == 0 ? text.toString() : example;
    }
    return false;
  }

  /**
   * A dash alone is 0 only in a column that is written like accounts, and has no other way to say
   * 0.
   *
   * @param unit of the numbers; empty if they have none
   */
  ZeroCells guess(String unit, Supplier<List<String>> texts) {
    if (!Dashes.suit(unit)) {
      return ZeroCells.NONE;
    }
    return bare > 0 && withCurrency == 0 && areAccounts(unit, texts.get())
        ? ZeroCells.DASHES
        : ZeroCells.CURRENCY_DASHES;
  }

  private boolean areAccounts(String unit, List<String> texts) {
    boolean money = !unit.isEmpty() || texts.stream().anyMatch(THOUSANDS.asMatchPredicate());
    return money
        && (padded || texts.stream().anyMatch(NEGATIVE.asMatchPredicate()))
        && texts.stream()
            .noneMatch(
                text -> NumberCells.parse(text, false) == 0 || NumberCells.parse(text, true) == 0);
  }

  long withCurrency() {
    return withCurrency;
  }

  long bare() {
    return bare;
  }

  /** One of the dashes, with a currency if any has one. */
  String example() {
    return example;
  }
}
