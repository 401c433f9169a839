package io.trainyard.data.table.leak;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.split.DuplicateItems;
import io.trainyard.data.split.Groups;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.StagedPool;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * Decides whether the equal rows of a table stay in one split.
 *
 * @param groups the rows that stay together, as {@link Groups} describes them
 * @param copies whether chance does not explain them
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record EqualRows(int[] groups, boolean copies, List<DataWarning> warnings) {
  /** Up to one copy in this many rows changes no score enough to mention it. */
  private static final int HARMLESS = 100;

  private static final int FEW = 2;
  private static final int MIN_STANDARD_ERRORS = 3;

  /** Rows that are equal by chance stay together if no group exceeds one in this many rows. */
  private static final int LARGE = 20;

  /** Columns depend on each other, so chance makes more equal pairs than the estimate says. */
  private static final int MAX_EXCESS = 5;

  /** If one in this many possible rows occurs, equal ones are to be expected. */
  private static final int DENSE = 4;

  /** Chance leaves at least one in this many distinct rows without an equal one. */
  private static final int SINGLE = 20;

  private static final int MANY_ROWS = 50;

  static EqualRows of(TableScan table, SplitChoice choice, int inputs) throws IOException {
    StagedPool pool = choice.pool();
    DuplicateItems equal = DuplicateItems.find(pool, table.file());
    if (Groups.areSingle(equal.groups())) {
      return new EqualRows(equal.groups(), false, List.of());
    }
    boolean copies =
        !areEqualByChance(RowSample.of(pool, inputs, row -> true))
            || hasCopiedTest(pool, equal.groups());
    ImportNote note = equal.noteFor(choice.holdOut());
    boolean together = note == ImportNote.EQUAL_ITEMS && (copies || areExceptions(equal.groups()));
    return new EqualRows(
        together ? equal.groups() : Groups.single(pool.size()),
        copies,
        copies ? equal.warnings(note, rows -> Math.max(FEW, rows / HARMLESS)) : List.of());
  }

  /**
   * Returns whether test rows equal training rows far more often than training rows equal each
   * other.
   */
  private static boolean hasCopiedTest(StagedPool pool, int[] groups) {
    int learned = pool.firstTest();
    int tested = pool.size() - learned;
    int[] sizes = Groups.sizes(Arrays.copyOf(groups, learned));
    double usual = 1 - (double) Arrays.stream(sizes).filter(size -> size == 1).count() / learned;
    long known = Arrays.stream(groups).skip(learned).filter(first -> first < learned).count();
    double variance = usual * (1 - usual) * tested * (1 + 2.0 * tested / learned);
    return known - usual * tested > MIN_STANDARD_ERRORS * Math.sqrt(variance);
  }

  /**
   * Returns whether equal rows are rare. Where they are common, new rows also repeat known ones, so
   * the test set must, too.
   */
  private static boolean areExceptions(int[] groups) {
    return Shares.isHalfOrMore(Groups.count(groups), groups.length)
        && LARGE * Arrays.stream(Groups.sizes(groups)).max().orElse(0) <= groups.length;
  }

  /**
   * Tells rows that are equal by chance from copies. Where chance makes rows equal, it also makes
   * rows that differ in only one column; the copy of a measurement has no such neighbours. Texts
   * are never equal by chance.
   */
  private static boolean areEqualByChance(RowSample sample) {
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
