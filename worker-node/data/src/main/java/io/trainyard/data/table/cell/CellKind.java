package io.trainyard.data.table.cell;

import io.trainyard.contract.internal.text.GapWords;

/** What a single cell looks like, without knowledge of its column. */
public enum CellKind {
  EMPTY,
  /** A word that may stand for a missing value. */
  GAP,
  NUMBER,
  DATE,
  WORDS;

  public static CellKind of(CharSequence text) {
    if (text.isEmpty()) {
      return EMPTY;
    }
    if (!Double.isNaN(NumberCells.parse(text, false))
        || !Double.isNaN(NumberCells.parse(text, true))
        || Dashes.hasCurrency(text)) {
      return NUMBER;
    }
    if (GapWords.isCertain(text) || GapWords.isPossible(text)) {
      return GAP;
    }
    boolean date =
        !Double.isNaN(DateCells.parseDate(text, false))
            || !Double.isNaN(DateCells.parseDate(text, true))
            || !Double.isNaN(DateCells.parseTime(text));
    return date ? DATE : WORDS;
  }

  public boolean isMeasured() {
    return this == NUMBER || this == DATE;
  }
}
