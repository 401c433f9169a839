package io.trainyard.data.table.column;

import io.trainyard.data.table.cell.CellParser;

/**
 * Values that can have two meanings, such as 1.234 or 3/4/2026. Shows which meaning fits all cells
 * of a column. Not thread-safe.
 */
final class TwoReadings {
  /** After so many values that only one reading allows, the other one is no longer tried. */
  private static final int SETTLED = 20;

  private final CellParser first;
  private final CellParser second;
  private final NumberProfile firstRange = new NumberProfile();
  private final NumberProfile secondRange = new NumberProfile();
  private long onlyFirst;
  private long onlySecond;
  private long ambiguous;

  TwoReadings(CellParser first, CellParser second) {
    this.first = first;
    this.second = second;
  }

  /** Adds a value that so many cells have; returns false if neither reading allows it. */
  boolean add(CharSequence text, long cells) {
    double one = isSettled(onlySecond, onlyFirst) ? Double.NaN : first.parse(text);
    if (!Double.isNaN(one) && isSettled(onlyFirst, onlySecond)) {
      firstRange.add(one, cells);
      return true;
    }
    double two = second.parse(text);
    if (!Double.isNaN(two) && isSettled(onlySecond, onlyFirst)) {
      secondRange.add(two, cells);
      return true;
    }
    return addBoth(Double.isNaN(one) ? first.parse(text) : one, two, cells);
  }

  private static boolean isSettled(long evidence, long contrary) {
    return evidence > SETTLED && contrary == 0;
  }

  /** A value that only one reading allows is counted in both ranges, because it is accepted. */
  private boolean addBoth(double one, double two, long cells) {
    if (Double.isNaN(one) && Double.isNaN(two)) {
      return false;
    }
    if (Double.isNaN(two)) {
      onlyFirst += cells;
    } else if (Double.isNaN(one)) {
      onlySecond += cells;
    } else if (one != two) {
      ambiguous += cells;
    }
    firstRange.add(Double.isNaN(one) ? two : one, cells);
    secondRange.add(Double.isNaN(two) ? one : two, cells);
    return true;
  }

  long count() {
    return Math.max(firstRange.count(), secondRange.count());
  }

  /** Positive if the cells show that the first reading is right, negative for the second. */
  long evidence() {
    return onlyFirst - onlySecond;
  }

  /** Returns whether some values have another meaning in the other reading. */
  boolean isAmbiguous() {
    return ambiguous > 0;
  }

  NumberProfile range(boolean secondReading) {
    return secondReading ? secondRange : firstRange;
  }
}
