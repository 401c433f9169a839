package io.trainyard.contract.dataset;

/** How the cells of a numeric column are written. */
public enum NumericColumnFormat {
  /** Numbers such as {@code 1234.5} or {@code 1,234.5}. */
  DECIMAL_POINT,
  /** Numbers such as {@code 1234,5} or {@code 1.234,5}. */
  DECIMAL_COMMA,
  /** Two opposite words, such as yes and no or true and false, which give 1 and 0. */
  YES_NO,
  /** Dates with the year first, with or without a time; they give seconds since 1970 in UTC. */
  DATE_YEAR_FIRST,
  /** Dates with the day first, such as {@code 24.12.2026}. */
  DATE_DAY_FIRST,
  /** Dates with the month first, such as {@code 12/24/2026}. */
  DATE_MONTH_FIRST,
  /** Times of a day, which give seconds since midnight. */
  TIME;

  public boolean isNumber() {
    return this == DECIMAL_POINT || this == DECIMAL_COMMA;
  }

  /** Returns whether the cells give seconds since 1970. */
  public boolean isDate() {
    return this == DATE_YEAR_FIRST || this == DATE_DAY_FIRST || this == DATE_MONTH_FIRST;
  }
}
