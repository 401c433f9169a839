package io.trainyard.data.item;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Assigns the pooled items of a dataset to folds, and to the two halves of their fold. A position
 * counts the items of the splits in their order. Groups stay together, and each fold gets its share
 * of each class or range of numbers; with a split by time, each fold is a period. The result is the
 * same everywhere. Immutable.
 */
public final class FoldAssignment {
  private final byte[] folds;
  private final byte[] halves;

  private FoldAssignment(byte[] folds, byte[] halves) {
    this.folds = folds;
    this.halves = halves;
  }

  /**
   * Cuts the items into {@code count} folds.
   *
   * @param labels the class of each pooled item, or the rank of its number
   * @param numbers whether the labels are ranks
   * @throws IllegalArgumentException if there are fewer groups than folds
   */
  public static FoldAssignment of(
      int[] labels, boolean numbers, ItemGroups itemGroups, int count, long seed) {
    int[] groups = itemGroups.first(labels.length);
    if (count < 1 || count > Byte.MAX_VALUE || new GroupMembers(groups).groups().count() < count) {
      throw new IllegalArgumentException("the items cannot be cut into " + count + " folds");
    }
    int[] strata = numbers ? Partition.strataByRank(labels, 2 * count) : labels;
    byte[] folds = cut(strata, groups, itemGroups.byTime(), count, seed);
    byte[] halves = new byte[labels.length];
    for (int fold = 0; fold < count; fold++) {
      int[] items = positions(folds, fold).toArray();
      byte[] half = cut(pick(strata, items), pick(groups, items), itemGroups.byTime(), 2, seed);
      for (int i = 0; i < items.length; i++) {
        halves[items[i]] = half[i];
      }
    }
    return new FoldAssignment(folds, halves);
  }

  /** From 0. No fold is empty. */
  public int foldOf(int position) {
    return folds[position];
  }

  /** 0 or 1. A fold of one group has an empty half. */
  public int halfOf(int position) {
    return halves[position];
  }

  /** The positions of the items of a fold, ascending. */
  public IntStream positions(int fold) {
    return positions(folds, fold);
  }

  private static IntStream positions(byte[] folds, int fold) {
    return IntStream.range(0, folds.length).filter(position -> folds[position] == fold);
  }

  private static byte[] cut(int[] strata, int[] groups, boolean byTime, int parts, long seed) {
    double[] shares = new double[parts];
    Arrays.fill(shares, 1.0 / parts);
    Partition partition = new Partition(groups, shares);
    return byTime ? partition.inOrder() : partition.stratified(strata, 0, seed);
  }

  private static int[] pick(int[] values, int[] positions) {
    return Arrays.stream(positions).map(position -> values[position]).toArray();
  }
}
