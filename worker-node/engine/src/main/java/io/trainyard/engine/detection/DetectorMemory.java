package io.trainyard.engine.detection;

import io.trainyard.engine.network.LayerMemory;
import io.trainyard.engine.network.NetworkDescription;

/** Estimates the heap in which a detector trains. Its maps make it far larger than other heads. */
public final class DetectorMemory {
  /** A worker's smallest heap has so much room for large arrays, beside a few chunks. */
  public static final long MAX_BYTES = 290_000_000;

  /** Batch norm needs so many pictures, and a larger batch of tiles seldom fits. */
  public static final int SMALL_BATCH = 4;

  /** Validation and the statistics of the layers have batches of their own. */
  private static final int OTHER_ITEMS = 4;

  private DetectorMemory() {}

  /** Returns the bytes of the batches and the activations. */
  public static long bytes(NetworkDescription head, int batchSize) {
    long map = head.input().size();
    long atOnce = Math.min(batchSize, LayerMemory.normalizedItems(head));
    long layers = atOnce * (map + LayerMemory.itemFloats(head));
    return Float.BYTES * (layers + (batchSize + OTHER_ITEMS) * map);
  }
}
