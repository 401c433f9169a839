package io.trainyard.engine.encoder;

import io.trainyard.data.item.ItemContent;
import java.util.List;

/** Computes embeddings on the calling thread. Holds native memory. Not thread-safe. */
public interface Embedder extends AutoCloseable {
  /**
   * Returns the numbers that the network receives for each item. Memory does not grow with the
   * number of items, apart from the result.
   */
  float[][] embed(List<ItemContent> items);

  @Override
  void close();
}
