package io.trainyard.data.item;

import java.io.IOException;

/**
 * The items of a split, in memory or streamed. Thread-safe, but each stream belongs to one thread.
 */
public interface SplitData {
  long items();

  /** Returns how many consecutive items a helper fetches at once: those of a chunk. */
  default int partSize() throws IOException {
    return Math.toIntExact(items());
  }

  /** Returns all items in an order that depends on the seed, the epoch and the shuffle window. */
  BatchLoader shuffled(long seed, int epoch);

  BatchLoader inOrder();
}
