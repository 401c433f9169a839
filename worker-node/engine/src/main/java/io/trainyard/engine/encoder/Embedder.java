package io.trainyard.engine.encoder;

import io.trainyard.data.item.ItemContent;
import java.util.List;

/**
 * Computes embeddings on the free threads, which share one copy of the weights in native memory.
 * Several threads may call it, but it must be closed only after their calls have ended.
 */
public interface Embedder extends AutoCloseable {
  /**
   * Returns the numbers that the network receives for each item. Memory does not grow with the
   * number of items, apart from the result.
   */
  float[][] embed(List<ItemContent> items);

  /** How many items may be encoded at a time, if they are too large for one on each thread. */
  default int maxBatchSize() {
    return Integer.MAX_VALUE;
  }

  @Override
  void close();
}
