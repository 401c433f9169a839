package io.trainyard.data.item;

import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which items of a stored dataset are not independent of each other: equal items, the rows of one
 * patient, the rows of one moment. Nobody changes the array or the set.
 *
 * @param groups empty if each item is a group by itself
 * @param byTime whether the test items are the latest ones. Only they show how well a model
 *     predicts the future, because the network of a fold also trains on items that are later than
 *     the fold's
 * @param confirmed the positions of the items whose label a person has checked
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record ItemGroups(
    int[] groups,
    int training,
    int validation,
    boolean byTime,
    boolean testDrawn,
    @Nullable FoldHistory history,
    BitSet confirmed) {
  /**
   * Copies the groups of a dataset with this many training and validation items.
   *
   * @param groups for the training, validation and test items in turn, a number from 0
   * @param byTime whether the dataset is split by time; later groups then have higher numbers
   */
  public static ItemGroups of(int[] groups, int training, int validation, boolean byTime) {
    return new ItemGroups(groups.clone(), training, validation, byTime, false, null, new BitSet());
  }

  /** Returns the groups of a dataset in which each item is a group by itself. */
  public static ItemGroups none(long training, long validation) {
    return of(new int[0], Math.toIntExact(training), Math.toIntExact(validation), false);
  }

  /** Returns a copy for test items that were drawn at random without the user asking for it. */
  public ItemGroups withDrawnTest() {
    return new ItemGroups(groups, training, validation, byTime, true, history, confirmed);
  }

  public ItemGroups withHistory(FoldHistory earlier) {
    return new ItemGroups(groups, training, validation, byTime, testDrawn, earlier, confirmed);
  }

  /** Returns a copy with the positions of the items whose label a person has checked. */
  public ItemGroups withConfirmed(IntStream positions) {
    BitSet checked = positions.collect(BitSet::new, BitSet::set, BitSet::or);
    return new ItemGroups(groups, training, validation, byTime, testDrawn, history, checked);
  }

  public boolean isConfirmed(Split split, long index) {
    return confirmed.get(position(split, index));
  }

  /** Returns a number that all items of a group have, in whichever split they are. */
  public int groupOf(Split split, long index) {
    return at(position(split, index));
  }

  /** Counts the items through the splits in their order. */
  public int position(Split split, long index) {
    long before =
        switch (split) {
          case TRAINING -> 0;
          case VALIDATION -> training;
          case TEST -> training + validation;
        };
    return Math.toIntExact(before + index);
  }

  /** The groups of the first items, counted through the splits in their order. */
  int[] first(int items) {
    return IntStream.range(0, items).map(this::at).toArray();
  }

  private int at(int position) {
    return groups.length == 0 ? position : groups[position];
  }
}
