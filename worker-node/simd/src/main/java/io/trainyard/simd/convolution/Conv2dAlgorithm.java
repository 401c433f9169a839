package io.trainyard.simd.convolution;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.tile.GemmTile;

/**
 * Computes a 3x3 convolution with its bias, for the four patches of each pooling window. Not
 * thread-safe.
 */
sealed interface Conv2dAlgorithm permits DirectConv2d, WinogradConv2d {
  /** This many windows fill whole tiles, and their outputs stay in the processor's cache. */
  int WINDOWS_AT_ONCE = 7 * GemmTile.HEIGHT;

  /** Up to this number of channels, Winograd's transforms take longer than they save. */
  int MAX_DIRECT_CHANNELS = 8;

  static Conv2dAlgorithm of(Conv2dShape shape) {
    return shape.inChannels() <= MAX_DIRECT_CHANNELS
        ? new DirectConv2d(shape)
        : new WinogradConv2d(shape);
  }

  /**
   * Loads the parameters.
   *
   * @param weights a matrix of shape (patchSize, outChannels)
   * @param biases an array that is padded like a row of the weights
   */
  void load(Matrix weights, float[] biases);

  /**
   * Computes up to {@link #WINDOWS_AT_ONCE} windows of an item.
   *
   * @param input has the shape (height, width, inChannels), followed by spare room for one SIMD
   *     vector
   * @param output receives the shape (4 patches, windows, outChannels). A window may write two SIMD
   *     vectors beyond its last channel, which the next window overwrites.
   */
  void compute(float[] input, int firstWindow, int windows, float[][] output);
}
