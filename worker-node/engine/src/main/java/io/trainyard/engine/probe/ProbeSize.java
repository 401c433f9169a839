package io.trainyard.engine.probe;

import io.trainyard.engine.network.LayerMemory;
import io.trainyard.engine.network.NetworkDescription;

/**
 * How many items a measurement takes, and how they fit into the heap.
 *
 * @param itemsAtOnce the size of a micro-batch
 * @param fuses whether the network is so large that ReLU and pooling must stay fused with the layer
 *     before them, which then has no figures for its outputs
 */
public record ProbeSize(int items, int itemsAtOnce, boolean fuses) {
  /** A healthy unit that is active for a tenth of the items is silent for 3 % of such samples. */
  private static final int ITEMS = 32;

  /** The activations of a micro-batch may take 32 MB. */
  private static final long MAX_FLOATS = 8 << 20;

  /** The fast path always makes room for so many items. */
  private static final int MIN_ITEMS_AT_ONCE = 4;

  /** A very large network is measured on no more items than it trains on in one step. */
  public static ProbeSize of(NetworkDescription network, int batchSize) {
    // Without fusion, the activations take about twice as much.
    long fitting = MAX_FLOATS / (2 * LayerMemory.itemFloats(network));
    boolean fuses = fitting < MIN_ITEMS_AT_ONCE;
    // The items stay in the heap, and a single large map has thousands of places.
    long held = Math.max(1, MAX_FLOATS / network.input().size());
    return new ProbeSize(
        (int) Math.min(held, fuses ? Math.min(ITEMS, batchSize) : ITEMS),
        (int) Math.max(MIN_ITEMS_AT_ONCE, Math.min(ITEMS, Long.highestOneBit(fitting))),
        fuses);
  }
}
