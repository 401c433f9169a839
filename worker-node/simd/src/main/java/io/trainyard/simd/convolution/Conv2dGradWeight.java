package io.trainyard.simd.convolution;

/** Sums up the gradient of a convolution's parameters over the items of a batch. */
sealed interface Conv2dGradWeight permits DenseConv2dGradWeight, SparseConv2dGradWeight {
  /** Up to this number of channels, finding the patches that have an error takes too long. */
  int MAX_DENSE_CHANNELS = 4;

  static Conv2dGradWeight of(Conv2dShape shape) {
    return shape.inChannels() <= MAX_DENSE_CHANNELS
        ? new DenseConv2dGradWeight(shape)
        : new SparseConv2dGradWeight(shape);
  }

  /** Starts a batch. */
  void clear();

  /**
   * Adds the gradient of one item.
   *
   * @param argmax from {@link Conv2dMaxPoolRelu#forward}
   */
  void add(float[] input, float[] argmax, float[] gradOutput);

  /** Copies the sum, in the order of the parameters. */
  void copyTo(float[] gradient, int to);
}
