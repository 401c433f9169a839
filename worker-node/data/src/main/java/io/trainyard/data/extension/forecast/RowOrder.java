package io.trainyard.data.extension.forecast;

import java.util.Arrays;

/**
 * Which of the rows that share a time is the latest.
 *
 * @param running whether the label is a balance: it changes from row to row by another column
 */
record RowOrder(boolean newestFirst, boolean running) {
  /**
   * The amounts decide before the times, since banks may list the days and their rows in opposite
   * orders.
   */
  static RowOrder of(Observations rows, boolean newestFirstInDoubt) {
    int[] above = new int[rows.ids().size()];
    Arrays.fill(above, -1);
    long rising = 0;
    long ties = 0;
    long booked = 0;
    for (int row = 0; row < rows.rows(); row++) {
      int before = above[rows.series(row)];
      if (Float.isNaN(rows.value(row))) {
        continue;
      }
      above[rows.series(row)] = row;
      if (before >= 0 && rows.time(row) == rows.time(before)) {
        ties++;
        booked += Boolean.compare(follows(rows, row, before), follows(rows, before, row));
      } else if (before >= 0) {
        rising += rows.time(row) > rows.time(before) ? 1 : -1;
      }
    }
    boolean byAmounts = 2 * Math.abs(booked) > ties;
    long direction = byAmounts ? booked : rising;
    return new RowOrder(
        direction == 0 ? newestFirstInDoubt : direction < 0,
        byAmounts && ties >= Horizons.MIN_VALUES);
  }

  /** Debits may stand in a column of their own, without a sign. */
  private static boolean follows(Observations rows, int later, int earlier) {
    float change = Math.abs(rows.value(later) - rows.value(earlier));
    float rounding = 2 * (Math.ulp(rows.value(later)) + Math.ulp(rows.value(earlier)));
    for (int input = 0; change > 0 && input < rows.inputs(); input++) {
      if (Math.abs(change - Math.abs(rows.input(input, later))) <= rounding) {
        return true;
      }
    }
    return false;
  }
}
