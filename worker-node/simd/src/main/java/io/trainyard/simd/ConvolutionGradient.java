package io.trainyard.simd;

/** Sums up the gradient of a convolution's parameters over the items of a batch. */
sealed interface ConvolutionGradient permits DenseGradient, SparseGradient {
  /** Up to this number of channels, finding the patches that have an error takes too long. */
  int MOST_CHANNELS_FOR_DENSE = 4;

  static ConvolutionGradient of(ConvolutionShape shape) {
    return shape.channels() <= MOST_CHANNELS_FOR_DENSE
        ? new DenseGradient(shape)
        : new SparseGradient(shape);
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
