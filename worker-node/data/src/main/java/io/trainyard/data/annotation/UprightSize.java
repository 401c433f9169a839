package io.trainyard.data.annotation;

/**
 * The pixels of a picture after it is turned upright.
 *
 * @param orientation as in {@link ExifOrientation}
 */
public record UprightSize(int width, int height, int orientation) {
  UprightSize swapped() {
    return new UprightSize(height, width, orientation);
  }
}
