package io.trainyard.data.table.column;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The range of a column's numbers, and whether they only count the rows. Not thread-safe. */
final class NumberProfile {
  /** Numbers that people write where a value is missing. */
  private static final Set<Double> GAP_NUMBERS =
      Set.of(
          99.0, 999.0, 9999.0, 99999.0, 999999.0, -99.0, -999.0, -9999.0, -99999.0, -999999.0,
          -999.25);

  private static final double MIN_GAP_NUMBER = 99;

  /** How far, in ranges of the other numbers, a gap number lies away from them. */
  private static final int FAR = 3;

  /**
   * An outlier lies this many times the others' range away, where a float cannot hold both it and
   * their differences.
   */
  private static final double WILD = 1e6;

  /** At most one in this many cells is an outlier. */
  private static final int RARE = 10;

  private final Extreme top = new Extreme();
  private final Extreme bottom = new Extreme();
  private final Map<Double, Long> gapNumbers = new TreeMap<>();
  private double lowest = Double.POSITIVE_INFINITY;
  private double highest = Double.NEGATIVE_INFINITY;
  private double first = Double.NaN;
  private double last = Double.NaN;
  private long count;
  private boolean whole = true;
  private boolean ascending = true;
  private boolean steady = true;
  private boolean repeated;

  void add(double value, long cells) {
    if (count == 0) {
      first = value;
    } else {
      ascending &= value > last;
      steady &= value == last + 1;
    }
    repeated |= cells > 1;
    last = value;
    count += cells;
    whole &= value == Math.rint(value);
    if (Math.abs(value) >= MIN_GAP_NUMBER && GAP_NUMBERS.contains(value)) {
      gapNumbers.merge(value, cells, Long::sum);
    } else {
      lowest = Math.min(lowest, value);
      highest = Math.max(highest, value);
      top.add(value, cells);
      bottom.add(-value, cells);
    }
  }

  long count() {
    return count;
  }

  /** Numbers such as -999 that lie far from all others, and so stand for missing values. */
  List<Double> gapNumbers() {
    double far = FAR * (highest - lowest);
    return highest > lowest
        ? gapNumbers.keySet().stream()
            .filter(number -> number < lowest - far || number > highest + far)
            .toList()
        : List.of();
  }

  /**
   * The gap numbers, and an extreme such as 1e39 that would make all other inputs look the same.
   */
  List<Double> gapAndWildNumbers() {
    List<Double> numbers = new ArrayList<>(gapNumbers());
    double others = top.next + bottom.next;
    if (bottom.isWild(others, count)) {
      numbers.add(lowest);
    }
    if (top.isWild(others, count)) {
      numbers.add(highest);
    }
    return numbers;
  }

  /** The highest of some numbers, and the next one below it. */
  private static final class Extreme {
    private double value = Double.NEGATIVE_INFINITY;
    private double next = Double.NEGATIVE_INFINITY;
    private long cells;

    void add(double number, long count) {
      if (number > value) {
        next = value;
        value = number;
        cells = count;
      } else if (number == value) {
        cells += count;
      } else {
        next = Math.max(next, number);
      }
    }

    boolean isWild(double rangeOfOthers, long allCells) {
      return rangeOfOthers > 0 && value - next > WILD * rangeOfOthers && cells * RARE <= allCells;
    }
  }

  long countOf(double gapNumber) {
    if (gapNumber == lowest || gapNumber == highest) {
      return gapNumber == lowest ? bottom.cells : top.cells;
    }
    return gapNumbers.getOrDefault(gapNumber, 0L);
  }

  double lowest() {
    return extreme(lowest, true);
  }

  double highest() {
    return extreme(highest, false);
  }

  double width() {
    return highest() - lowest();
  }

  private double extreme(double known, boolean low) {
    List<Double> gaps = gapNumbers();
    return gapNumbers.keySet().stream()
        .filter(number -> !gaps.contains(number))
        .reduce(known, (a, b) -> low ? Math.min(a, b) : Math.max(a, b));
  }

  boolean isWhole() {
    return whole;
  }

  /** Returns whether every new value is larger than all before it. */
  boolean isAscending() {
    return ascending;
  }

  /** Returns whether the numbers count the rows, with few rows missing. */
  boolean countsRows(boolean fromAnyNumber) {
    if (!whole || repeated || count < 2) {
      return false;
    }
    boolean fromStart = first == 0 || first == 1;
    boolean withRowsMissing = ascending && fromStart && count >= 20 && last <= 2 * count;
    return (steady && (fromAnyNumber || fromStart)) || withRowsMissing;
  }
}
