package io.trainyard.data.table.cell;

/** A time since 1970 in seconds, ms, µs or ns. Only its size tells the unit. */
public final class EpochTime {
  /** The end of the year 9999. A larger number counts a smaller unit. */
  public static final double MAX_SECONDS = 253_402_300_800.0;

  public static final int SMALLER_UNITS = 3;
  public static final double UNIT_RATIO = 1000;

  /** The years 1973 to 2286. Other numbers in a column of dates are more likely faults. */
  private static final double FIRST = 1e8;

  private static final double LAST = 1e10;

  private EpochTime() {}

  public static double seconds(double count) {
    double seconds = count;
    for (int i = 0; i < SMALLER_UNITS && Math.abs(seconds) > MAX_SECONDS; i++) {
      seconds /= UNIT_RATIO;
    }
    return seconds;
  }

  /** Returns seconds, or NaN if the text is no such time. */
  static double parse(CharSequence text) {
    double seconds =
        NumberCells.isDigit(text.charAt(0)) ? seconds(NumberCells.parse(text, false)) : Double.NaN;
    return seconds >= FIRST && seconds < LAST ? seconds : Double.NaN;
  }
}
