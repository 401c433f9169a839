package io.trainyard.data.item;

import java.util.Arrays;
import java.util.Optional;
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
   * Cuts the items into {@code count} folds. In a later version of a dataset, items keep the folds
   * that they had with this count and seed, unless that leaves a fold empty.
   *
   * @param labels the class of each pooled item, or the rank of its number
   * @param numbers whether the labels are ranks
   * @throws IllegalArgumentException if there are fewer groups than folds
   */
  public static FoldAssignment of(
      int[] labels, boolean numbers, ItemGroups itemGroups, int count, long seed) {
    int[] groups = itemGroups.first(labels.length);
    if (count < 1 || count > Byte.MAX_VALUE || isTooFew(groups, count)) {
      throw new IllegalArgumentException("the items cannot be cut into " + count + " folds");
    }
    return kept(labels.length, numbers, itemGroups, count, seed)
        .orElseGet(() -> afresh(labels, numbers, groups, itemGroups.byTime(), count, seed));
  }

  private static boolean isTooFew(int[] groups, int folds) {
    return new GroupMembers(groups).groups().count() < folds;
  }

  /** Cuts version 1 once more. Added groups take turns, first in the folds, then in the halves. */
  private static Optional<FoldAssignment> kept(
      int items, boolean numbers, ItemGroups now, int count, long seed) {
    FoldHistory history = now.history();
    if (history == null) {
      return Optional.empty();
    }
    boolean withTest = items > now.position(Split.TEST, 0);
    int pooled = withTest ? history.strata().length : history.first().position(Split.TEST, 0);
    int[] groups = history.first().first(pooled);
    if (isTooFew(groups, count)) {
      return Optional.empty();
    }
    FoldAssignment first =
        afresh(Arrays.copyOf(history.strata(), pooled), numbers, groups, now.byTime(), count, seed);
    FoldAssignment kept = new FoldAssignment(new byte[items], new byte[items]);
    for (int at = 0; at < items; at++) {
      int slot = history.slots()[at];
      kept.folds[at] = slot < 0 ? first.folds[history.ids()[at]] : (byte) (slot % count);
      kept.halves[at] = slot < 0 ? first.halves[history.ids()[at]] : (byte) (slot / count % 2);
    }
    return Optional.of(kept)
        .filter(all -> IntStream.range(0, items).map(all::foldOf).distinct().count() == count);
  }

  private static FoldAssignment afresh(
      int[] labels, boolean numbers, int[] groups, boolean byTime, int count, long seed) {
    int[] strata = numbers ? Partition.strataByRank(labels, 2 * count) : labels;
    byte[] folds = cut(strata, groups, byTime, count, seed);
    byte[] halves = new byte[labels.length];
    for (int fold = 0; fold < count; fold++) {
      int[] items = positions(folds, fold).toArray();
      byte[] half = cut(pick(strata, items), pick(groups, items), byTime, 2, seed);
      for (int i = 0; i < items.length; i++) {
        halves[items[i]] = half[i];
      }
    }
    return new FoldAssignment(folds, halves);
  }

  /** Returns the fold, counted from 0. No fold is empty. */
  public int foldOf(int position) {
    return folds[position];
  }

  /** Returns 0 or 1. A fold with a single group has an empty half. */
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
