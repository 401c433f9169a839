package io.trainyard.data.item;

import java.io.IOException;
import java.util.BitSet;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

/**
 * The split of each item of a training set. The rules in this class take one in twelve for
 * validation and, if there is no separate test set, one in six of each class for the test. They
 * must not change, because the ids of MNIST and of other IDX datasets depend on them.
 */
public final class SplitAssignment {
  private static final int VALIDATION_BLOCK = 12;
  private static final int TEST_BLOCK = 6;
  private static final long VALIDATION_SALT = 0x56414C4944L;
  private static final long TEST_SALT = 0x54455354L;

  private final int items;
  private final BitSet validation = new BitSet();
  private final BitSet test = new BitSet();
  private boolean testDrawn;

  private SplitAssignment(long items) {
    this.items = Math.toIntExact(items);
  }

  @FunctionalInterface
  public interface ClassOfItem {
    int label(long index) throws IOException;
  }

  /** Asks for the split of each item once, in their order. */
  public static SplitAssignment of(int items, IntFunction<Split> choice) {
    SplitAssignment splits = new SplitAssignment(items);
    for (int index = 0; index < items; index++) {
      Split split = choice.apply(index);
      splits.validation.set(index, split == Split.VALIDATION);
      splits.test.set(index, split == Split.TEST);
    }
    return splits;
  }

  /** Assigns splits whose test items nobody asked for, and that were drawn at random. */
  public static SplitAssignment withDrawnTest(int items, IntFunction<Split> choice) {
    SplitAssignment splits = of(items, choice);
    splits.testDrawn = true;
    return splits;
  }

  /** Assigns only validation items, for a dataset with a separate test set. */
  public static SplitAssignment withValidation(long items) {
    SplitAssignment splits = new SplitAssignment(items);
    for (int index = 0; index < items; index++) {
      splits.validation.set(index, isChosen(index, VALIDATION_BLOCK, VALIDATION_SALT));
    }
    return splits;
  }

  /**
   * Splits a dataset without a test set. The first item of each class is for training and the
   * second for the test, so a class occurs in both splits if it has at least two items.
   */
  public static SplitAssignment withValidationAndTest(long items, int classes, ClassOfItem labels)
      throws IOException {
    SplitAssignment splits = new SplitAssignment(items);
    long[] ranks = new long[classes];
    long others = 0;
    for (int index = 0; index < items; index++) {
      int label = labels.label(index);
      long rank = ranks[label]++;
      if (isTest(label, rank)) {
        splits.test.set(index);
      } else if (rank > 0) {
        splits.validation.set(index, isValidation(others++));
      }
    }
    return splits;
  }

  private static boolean isTest(int label, long rank) {
    return rank < TEST_BLOCK
        ? rank == 1
        : isChosen(rank, TEST_BLOCK, SeedMixer.mix(TEST_SALT, label));
  }

  /** Even a small dataset has an item for validation. */
  private static boolean isValidation(long rank) {
    return rank < VALIDATION_BLOCK ? rank == 0 : isChosen(rank, VALIDATION_BLOCK, VALIDATION_SALT);
  }

  private static boolean isChosen(long index, int block, long salt) {
    return index % block == Long.remainderUnsigned(SeedMixer.mix(salt, index / block), block);
  }

  public boolean testDrawn() {
    return testDrawn;
  }

  public Split splitOf(long index) {
    Objects.checkIndex(index, items);
    if (test.get((int) index)) {
      return Split.TEST;
    }
    return validation.get((int) index) ? Split.VALIDATION : Split.TRAINING;
  }

  public long size(Split split) {
    return switch (split) {
      case TRAINING -> items - validation.cardinality() - test.cardinality();
      case VALIDATION -> validation.cardinality();
      case TEST -> test.cardinality();
    };
  }

  /** The items of a split in the order in which they are stored, with the classes interleaved. */
  public LongStream indices(Split split) {
    InterleavedOrder order = new InterleavedOrder(items);
    return LongStream.range(0, items).map(order::indexAt).filter(index -> splitOf(index) == split);
  }
}
