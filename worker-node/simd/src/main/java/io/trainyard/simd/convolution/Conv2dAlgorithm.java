package io.trainyard.simd.convolution;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.tile.GemmTile;

/** Computes a convolution with its biases, for the four patches of each window. Not thread-safe. */
sealed interface Conv2dAlgorithm permits DirectConv2d, WinogradConv2d {
  /** They fill whole tiles, and their sums stay in the processor's cache. */
  int WINDOWS_AT_ONCE = 7 * GemmTile.HEIGHT;

  /** Up to this number of channels, Winograd's transforms take longer than they save. */
  int MAX_DIRECT_CHANNELS = 8;

  static Conv2dAlgorithm of(Conv2dShape shape) {
    return shape.inChannels() <= MAX_DIRECT_CHANNELS
        ? new DirectConv2d(shape)
        : new WinogradConv2d(shape);
  }

  /**
   * Takes the parameters.
   *
   * @param weights a row for each number of a patch, with a column for each filter
   * @param biases padded like a row
   */
  void load(Matrix weights, float[] biases);

  /**
   * Computes up to {@link #WINDOWS_AT_ONCE} windows of an item.
   *
   * @param input needs room for a vector more than the shape has inputs
   * @param output one array for each patch, which receives its sums by window and filter. What a
   *     window writes beyond its last filter, at most two vectors, is overwritten by the next one
   */
  void compute(float[] input, int firstWindow, int windows, float[][] output);
}
