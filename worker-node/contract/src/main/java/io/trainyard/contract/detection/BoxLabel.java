package io.trainyard.contract.detection;

import io.trainyard.contract.dataset.Preparation;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A label that is any number of boxes, each with a class. The labels of the dataset are the names
 * of the classes, and the items of a class are its boxes. For splits, all items count as class 0.
 *
 * @param format how the boxes were written, such as "COCO" or "YOLO"
 */
public record BoxLabel(String format) {
  /** The side of the encoder's patches in pixels. Both sides of an item are multiples of it. */
  public static final int PATCH = 14;

  /**
   * The longest side that is encoded in one piece, because the time of the attention grows with its
   * fourth power.
   */
  public static final int MAX_SIDE = 64 * PATCH;

  public BoxLabel {
    Objects.requireNonNull(format);
  }

  /** The label of data with this preparation; null unless it is boxes. */
  public static @Nullable BoxLabel of(@Nullable Preparation preparation) {
    return preparation == null ? null : preparation.boxLabel();
  }
}
