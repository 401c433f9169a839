package io.trainyard.engine.encoder;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.ItemShape;
import java.io.IOException;

/**
 * Describes the frozen step that turns the items of a dataset into the input of a network. Only
 * {@link #open} needs a native library.
 */
public interface Embedding {
  /**
   * Throws an IllegalArgumentException unless this step can take such items. The check is needed
   * because the size of the network does not bound the memory of its items.
   */
  void check(ItemShape item);

  /** Returns the number of floats that the network receives for an item. */
  int size();

  /** Returns the shape of these floats. */
  default ItemShape shape() {
    return ItemShape.of(size());
  }

  /** Returns how they are stored. Bytes hold the floats from 0 to 1 that are multiples of 1/255. */
  default NumberFormat format() {
    return NumberFormat.FLOAT;
  }

  /** Returns a key that two steps share only if they give the same results for the same chunk. */
  String id();

  /** Returns how many items make one job of a worker: a few seconds of work, and at most 1 MB. */
  int itemsPerJob();

  /** Estimates how many billion operations one item takes. */
  double gigaflopsPerItem();

  /** Estimates how long these threads need for these items. */
  default double seconds(long items, int threads) {
    double gigaflopsOfAThread = 50;
    return items * gigaflopsPerItem() / (gigaflopsOfAThread * Math.max(1, threads));
  }

  /** Loads the encoder, and blocks until it is ready. */
  Embedder open(WeightsSource weights) throws IOException;
}
