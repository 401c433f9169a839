package io.trainyard.simd.convolution;

/**
 * Sums the gradient of the parameters of a {@link Conv2dMaxPoolRelu} over some items. Each window
 * and filter whose output was positive adds:
 *
 * <pre>
 * gradWeight[filter] += gradOutput[window, filter] * the patch that had the maximum
 * gradBias[filter]   += gradOutput[window, filter]
 * </pre>
 */
sealed interface Conv2dGradWeight permits DenseConv2dGradWeight, SparseConv2dGradWeight {
  /** Up to this number of channels, listing the patches that have a gradient saves no time. */
  int MAX_DENSE_CHANNELS = 4;

  static Conv2dGradWeight of(Conv2dShape shape) {
    return shape.inChannels() <= MAX_DENSE_CHANNELS
        ? new DenseConv2dGradWeight(shape)
        : new SparseConv2dGradWeight(shape);
  }

  void clear();

  /**
   * Adds the gradient of one item.
   *
   * @param input has the shape (height, width, inChannels)
   * @param argmax comes from {@link Conv2dMaxPoolRelu#forward}
   * @param gradOutput has the shape (windowCount, outChannels)
   */
  void add(float[] input, float[] argmax, float[] gradOutput);

  /** Copies the sum, in the order of the parameters. */
  void copyTo(float[] gradient, int to);
}
