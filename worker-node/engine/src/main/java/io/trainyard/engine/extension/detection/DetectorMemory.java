package io.trainyard.engine.extension.detection;

import io.trainyard.contract.detection.BoxLabel;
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

  private static final double ROUNDING_MARGIN = 0.96;

  private DetectorMemory() {}

  /** Returns the longer side up to which this head fits with a small batch, at least its own. */
  public static int maxSide(NetworkDescription head) {
    int side = BoxLabel.PATCH * Math.max(head.input().height(), head.input().width());
    // The memory grows with the area, and tiles round each side to whole tokens.
    double zoom = Math.sqrt((double) MAX_BYTES / bytes(head, SMALL_BATCH));
    int fitting = (int) (ROUNDING_MARGIN * zoom * side) / BoxLabel.PATCH * BoxLabel.PATCH;
    return Math.max(side, fitting);
  }

  /** Returns the bytes of the batches and the activations. */
  public static long bytes(NetworkDescription head, int batchSize) {
    long map = head.input().size();
    long atOnce = Math.min(batchSize, LayerMemory.normalizedItems(head));
    long layers = atOnce * (map + LayerMemory.itemFloats(head));
    return Float.BYTES * (layers + (batchSize + OTHER_ITEMS) * map);
  }
}
