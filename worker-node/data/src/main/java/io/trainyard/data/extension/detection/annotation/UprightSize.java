package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.data.picture.file.ExifOrientation;

/**
 * The pixels of a picture after it is turned upright.
 *
 * @param orientation as in {@link ExifOrientation}
 */
public record UprightSize(int width, int height, int orientation) {
  /** Pascal VOC counts pixels from 1, and tools round. */
  static final double TOLERATED_PIXELS = 2;

  BoundingBox pixels() {
    return new BoundingBox(0, 0, width, height);
  }

  boolean isSideways() {
    return ExifOrientation.isSideways(orientation);
  }

  /** Returns whether a box in fractions reaches clearly over the edge. */
  boolean clips(BoundingBox box) {
    BoundingBox inside = box.clippedTo(BoundingBox.WHOLE);
    return (box.width() - inside.width()) * width > TOLERATED_PIXELS
        || (box.height() - inside.height()) * height > TOLERATED_PIXELS;
  }

  UprightSize swapped() {
    return new UprightSize(height, width, orientation);
  }
}
