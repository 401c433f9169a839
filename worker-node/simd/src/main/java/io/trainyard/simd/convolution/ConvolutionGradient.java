package io.trainyard.simd.convolution;

/** Sums up the gradient of a convolution's parameters over the items of a batch. */
sealed interface ConvolutionGradient permits DenseConvolutionGradient, SparseConvolutionGradient {
  /** Up to this number of channels, finding the patches that have an error takes too long. */
  int MAX_DENSE_CHANNELS = 4;

  static ConvolutionGradient of(ConvolutionShape shape) {
    return shape.channels() <= MAX_DENSE_CHANNELS
        ? new DenseConvolutionGradient(shape)
        : new SparseConvolutionGradient(shape);
  }

  /** Starts a batch. */
  void clear();

  /**
   * Adds the gradient of one item.
   *
   * @param winners from {@link ConvolutionForward#apply}
   */
  void add(float[] input, float[] winners, float[] outputError);

  /** Copies the sum, in the order of the parameters. */
  void copyTo(float[] gradient, int to);
}
