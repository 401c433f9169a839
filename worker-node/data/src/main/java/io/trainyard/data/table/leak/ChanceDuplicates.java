package io.trainyard.data.table.leak;

import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.split.Groups;
import java.util.Arrays;

/**
 * Tells rows that are equal by chance from copies. Where chance makes rows equal, it also makes
 * rows that differ in only one column; the copy of a measurement has no such neighbours.
 */
final class ChanceDuplicates {
  /** Columns depend on each other, so chance makes more equal pairs than the estimate says. */
  private static final int MAX_EXCESS = 5;

  /** If one in this many possible rows occurs, equal ones are to be expected. */
  private static final int DENSE = 4;

  /** Chance leaves at least one in this many distinct rows without an equal one. */
  private static final int SINGLE = 20;

  private static final int MANY_ROWS = 50;

  private ChanceDuplicates() {}

  /** Returns whether chance explains the equal rows of a sample. It never explains equal texts. */
  static boolean explains(RowSample sample) {
    long[] rows = sample.texts().clone();
    for (int input = 0; input < sample.inputs().length; input++) {
      flip(rows, cells(sample, input));
    }
    Counts equal = Counts.of(rows);
    if (equal.pairs() == 0 || Counts.of(sample.texts()).different() > 1) {
      return false;
    }
    double possible = 1;
    double expected = 0;
    for (int input = 0; input < sample.inputs().length; input++) {
      long[] cells = cells(sample, input);
      Counts values = Counts.of(cells);
      possible *= values.different();
      double neighbours = Counts.of(flip(cells, rows)).pairs() - equal.pairs();
      double unequal = sample.rows() * (sample.rows() - 1.0) / 2 - values.pairs();
      expected = Math.max(expected, neighbours * values.pairs() / Math.max(1, unequal));
    }
    boolean allRepeated =
        equal.different() >= MANY_ROWS && equal.single() * SINGLE < equal.different();
    return DENSE * equal.different() >= possible
        || (!allRepeated && equal.pairs() <= MAX_EXCESS * expected);
  }

  private static long[] cells(RowSample sample, int input) {
    return Arrays.stream(sample.inputs()[input])
        .mapToLong(value -> SeedMixer.mix(input, Double.doubleToLongBits(value)))
        .toArray();
  }

  /** Adds a column to the hashes of rows, or takes it out again. */
  private static long[] flip(long[] hashes, long[] others) {
    Arrays.setAll(hashes, row -> hashes[row] ^ others[row]);
    return hashes;
  }

  private record Counts(int different, int single, long pairs) {
    static Counts of(long[] keys) {
      int[] sizes = Groups.sizes(Groups.byKey(keys));
      return new Counts(
          (int) Arrays.stream(sizes).filter(size -> size > 0).count(),
          (int) Arrays.stream(sizes).filter(size -> size == 1).count(),
          Arrays.stream(sizes).mapToLong(size -> size * (size - 1L) / 2).sum());
    }
  }
}
