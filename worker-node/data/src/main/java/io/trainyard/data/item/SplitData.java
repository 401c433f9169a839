package io.trainyard.data.item;

/**
 * The items of a split, in memory or streamed. Thread-safe, but each stream belongs to one thread.
 */
public interface SplitData {
  long items();

  /** Returns all items in an order that depends on the seed, the epoch and the shuffle window. */
  BatchLoader shuffled(long seed, int epoch);

  BatchLoader inOrder();
}
