package io.trainyard.engine.encoder;

import io.trainyard.data.item.ItemContent;
import java.util.List;

/**
 * Computes embeddings on the free threads, which share one copy of the weights in native memory.
 * Several threads may call it, but it must be closed only after their calls have ended.
 */
public interface Embedder extends AutoCloseable {
  /**
   * Returns the network's input for each item. Apart from the result, memory does not grow with the
   * number of items.
   */
  float[][] embed(List<ItemContent> items);

  /**
   * Returns how many items may be encoded at a time. Large items may leave threads without work.
   */
  default int maxBatchSize() {
    return Integer.MAX_VALUE;
  }

  @Override
  void close();
}
