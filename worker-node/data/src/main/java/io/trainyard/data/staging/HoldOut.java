package io.trainyard.data.staging;

import io.trainyard.data.item.SeedMixer;

/**
 * Selects a share (0 to 1) of the items of each class as the test set. The choice depends only on
 * the seed, the class and how many of its items came before. The second item of a class is always
 * selected, so that each class is both learned and tested.
 */
public record HoldOut(double share, long seed) {
  /** Holds out nothing here; test items are held out later, when the dataset is stored. */
  public static final HoldOut NONE = new HoldOut(0, 0);

  /**
   * Selects one item of each block of {@code 1 / share} items.
   *
   * @param label number of the item's class
   * @param rank number of items of the same class before this one
   */
  boolean isTest(int label, long rank) {
    long block = (long) (rank * share);
    if (share == 0 || block == 0) {
      return share > 0 && rank == 1;
    }
    long first = (long) Math.ceil(block / share);
    long size = (long) Math.ceil((block + 1) / share) - first;
    long chosen = Long.remainderUnsigned(SeedMixer.mix(SeedMixer.mix(seed, label), block), size);
    return rank - first == chosen;
  }
}
