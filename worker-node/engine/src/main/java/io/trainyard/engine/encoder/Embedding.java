package io.trainyard.engine.encoder;

import io.trainyard.data.item.ItemShape;
import java.io.IOException;

/** The frozen step between the items of a dataset and the network. Needs no native library. */
public interface Embedding {
  /**
   * Throws an IllegalArgumentException unless a dataset with such items can have this step. The
   * size of the network says nothing about them, so it does not bound their memory.
   */
  void check(ItemShape item);

  /** How many numbers the network receives for an item. */
  int size();

  /** Equal for two steps only if they give the same numbers for the same chunk. */
  String id();

  /** How many items make one job of a worker: a few seconds of work, and at most 1 MB. */
  int itemsPerJob();

  /** Roughly how many billion operations one item takes. */
  double gigaflopsPerItem();

  /** Roughly how long some threads need for some items. */
  default double seconds(long items, int threads) {
    double gigaflopsOfAThread = 50;
    return items * gigaflopsPerItem() / (gigaflopsOfAThread * Math.max(1, threads));
  }

  /** Loads the encoder. Blocking. */
  Embedder open(WeightsSource weights) throws IOException;
}
