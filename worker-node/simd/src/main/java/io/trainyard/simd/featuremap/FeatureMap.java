package io.trainyard.simd.featuremap;

import io.trainyard.simd.Matrix;

/**
 * The layout of one item between two layers: (height, width, stride), with the channels last. So a
 * SIMD vector holds consecutive channels of a pixel.
 *
 * @param stride the floats of a pixel. Those after its channels may hold any values, and never
 *     reach a result
 */
public record FeatureMap(int height, int width, int channels, int stride) {
  /** The widest vector has this many floats. The layout is the same on every processor. */
  public static final int BLOCK = 16;

  /** Returns the usual layout, in which each pixel consists of whole vectors. */
  public static FeatureMap of(int height, int width, int channels) {
    return new FeatureMap(height, width, channels, Matrix.roundUp(channels, BLOCK));
  }

  public FeatureMap resized(int newHeight, int newWidth) {
    return new FeatureMap(newHeight, newWidth, channels, stride);
  }

  public int pixels() {
    return height * width;
  }

  public int rowSize() {
    return width * stride;
  }

  public int size() {
    return height * rowSize();
  }
}
