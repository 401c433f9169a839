package io.trainyard.data.item;

/**
 * The items of a split, in memory or streamed. Thread-safe, but each stream belongs to one thread.
 */
public interface SplitData {
  long items();

  /** All items in an order that depends only on seed and epoch. */
  ItemStream shuffled(long seed, int epoch);

  ItemStream inOrder();
}
