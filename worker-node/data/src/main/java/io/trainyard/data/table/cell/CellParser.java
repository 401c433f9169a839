package io.trainyard.data.table.cell;

import io.trainyard.contract.dataset.NumericColumnFormat;

/** Turns the text of a cell into a number. */
@FunctionalInterface
public interface CellParser {
  /** Returns NaN if the text cannot be read. */
  double parse(CharSequence text);

  /**
   * Returns the parser for a column. It also accepts numbers that are written in another way, as
   * long as they have one meaning only: 1,5 is no number with a thousands mark.
   */
  static CellParser of(NumericColumnFormat syntax) {
    return switch (syntax) {
      case DECIMAL_POINT -> text -> parseNumber(text, false);
      case DECIMAL_COMMA -> text -> parseNumber(text, true);
      case YES_NO -> YesNoCells::parse;
      case DATE_YEAR_FIRST, DATE_DAY_FIRST -> text -> DateCells.parseDate(text, false);
      case DATE_MONTH_FIRST -> text -> DateCells.parseDate(text, true);
      case TIME -> DateCells::parseTime;
    };
  }

  private static double parseNumber(CharSequence text, boolean decimalComma) {
    double value = NumberCells.parse(text, decimalComma);
    return Double.isNaN(value) ? NumberCells.parse(text, !decimalComma) : value;
  }
}
