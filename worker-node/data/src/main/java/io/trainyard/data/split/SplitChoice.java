package io.trainyard.data.split;

import io.trainyard.data.item.Partition;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.staging.ClassCounts;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.StagedPool;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Holds out the test and validation items that an upload does not bring along: one in six, and one
 * in twelve of the rest. The result is the same everywhere.
 */
public record SplitChoice(StagedPool pool, HoldOut holdOut) {
  /** Comparing items and keeping groups together takes about 50 bytes of memory for each item. */
  public static final int MAX_COMPARED = 2_000_000;

  private static final double TEST_SHARE = 1.0 / 6;
  private static final double VALIDATION_SHARE = 1.0 / 12;
  private static final int RANKS_OF_STRATUM = 6;

  /**
   * Draws whole groups, the same share of each class or range of numbers. The first group of a
   * class is trained on and the second one is tested, so that a class is in both splits if it can
   * be.
   */
  public SplitAssignment atRandom(int[] groups) throws IOException {
    if (!pool.numberLabel()) {
      return drawn(IntStream.range(0, pool.unsplit()).map(pool::label).toArray(), groups, true);
    }
    return drawn(Partition.strataByRank(ranksOfLabels(), RANKS_OF_STRATUM), groups, false);
  }

  /** The test items have the highest numbers, and the validation items the next. */
  public SplitAssignment byTime(int[] moments) {
    double rest = pool.hasTest() ? 1 : 1 - testShare();
    double[] shares = {rest * (1 - VALIDATION_SHARE), rest * VALIDATION_SHARE, 1 - rest};
    byte[] parts =
        new Partition(
                Arrays.copyOf(moments, pool.unsplit()),
                Arrays.copyOf(shares, pool.hasTest() ? 2 : 3))
            .inOrder();
    Split[] splits = {Split.TRAINING, Split.VALIDATION, Split.TEST};
    return SplitAssignment.of(parts.length, item -> splits[parts[item]]);
  }

  /** Splits more than {@link #MAX_COMPARED} items with two bits for each, ignoring groups. */
  public SplitAssignment oneByOne() {
    HoldOut test = new HoldOut(pool.hasTest() ? 0 : testShare(), holdOut.seed(), null);
    HoldOut validation =
        new HoldOut(pool.hasValidation() ? 0 : VALIDATION_SHARE, ~holdOut.seed(), null);
    long[] seen = new long[pool.classes().size()];
    long[] untested = new long[seen.length];
    return SplitAssignment.of(
        pool.unsplit(),
        item -> {
          int label = pool.label(item);
          if (test.isTest(label, seen[label]++)) {
            return Split.TEST;
          }
          return validation.isTest(label, untested[label]++) ? Split.VALIDATION : Split.TRAINING;
        });
  }

  /** A preview counts the held-out items as test items only if the user asked for their share. */
  public ClassCounts previewBalance(SplitAssignment splits) {
    return pool.balance(
        holdOut.share() > 0 ? splits : SplitAssignment.withValidation(pool.unsplit()));
  }

  private SplitAssignment drawn(int[] strata, int[] groups, boolean classes) {
    int[] items = Groups.single(pool.unsplit());
    BitSet test =
        pool.hasTest() ? new BitSet() : draw(items, strata, groups, testShare(), classes ? 2 : 0);
    int[] rest = Arrays.stream(items).filter(item -> !test.get(item)).toArray();
    BitSet validation =
        pool.hasValidation()
            ? new BitSet()
            : draw(rest, strata, groups, VALIDATION_SHARE, classes ? 1 : 0);
    IntFunction<Split> splitOf =
        item ->
            test.get(item) ? Split.TEST : validation.get(item) ? Split.VALIDATION : Split.TRAINING;
    return pool.hasTest() || holdOut.share() > 0
        ? SplitAssignment.of(pool.unsplit(), splitOf)
        : SplitAssignment.withDrawnTest(pool.unsplit(), splitOf);
  }

  private BitSet draw(int[] items, int[] strata, int[] groups, double share, int servedFirst) {
    byte[] parts =
        new Partition(Arrays.stream(items).map(item -> groups[item]).toArray(), 1 - share, share)
            .stratified(
                Arrays.stream(items).map(item -> strata[item]).toArray(),
                servedFirst,
                holdOut.seed());
    BitSet drawn = new BitSet();
    IntStream.range(0, items.length).filter(i -> parts[i] == 1).forEach(i -> drawn.set(items[i]));
    return drawn;
  }

  private int[] ranksOfLabels() throws IOException {
    double[] labels = new double[pool.unsplit()];
    for (int item = 0; item < labels.length; item++) {
      labels[item] = pool.labelValue(item);
    }
    return Groups.ranks(labels);
  }

  private double testShare() {
    return holdOut.share() > 0 ? holdOut.share() : TEST_SHARE;
  }
}
