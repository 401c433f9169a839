package io.trainyard.simd.convolution;

/**
 * The shapes of a 3x3 convolution without padding, followed by 2x2 max pooling. The input is
 * (height, width, inChannels), and the output is (outHeight, outWidth, outChannels).
 *
 * <p>A <em>filter</em> is the weights of one output channel. A <em>patch</em> is the input under a
 * filter, of shape (3, 3, inChannels). A <em>window</em> is a pooling window: four patches that
 * give one pixel of the output.
 */
record Conv2dShape(int height, int width, int inChannels, int outChannels) {
  static final int KERNEL_SIZE = 3;
  static final int PATCHES_IN_WINDOW = 4;

  Conv2dShape {
    if (height <= KERNEL_SIZE || width <= KERNEL_SIZE || inChannels < 1 || outChannels < 1) {
      throw new IllegalArgumentException(
          "no convolution of " + height + "x" + width + "x" + inChannels + " to " + outChannels);
    }
  }

  /** Returns the shape of the block that takes the output of this one. */
  Conv2dShape next(int nextOutChannels) {
    return new Conv2dShape(outHeight(), outWidth(), outChannels, nextOutChannels);
  }

  int outHeight() {
    return (height - KERNEL_SIZE + 1) / 2;
  }

  int outWidth() {
    return (width - KERNEL_SIZE + 1) / 2;
  }

  int windowCount() {
    return outHeight() * outWidth();
  }

  int inputSize() {
    return height * inputRowSize();
  }

  int outputSize() {
    return windowCount() * outChannels;
  }

  int inputRowSize() {
    return width * inChannels;
  }

  /** Returns the number of floats in a row of a patch, which are adjacent in the input. */
  int patchRowSize() {
    return KERNEL_SIZE * inChannels;
  }

  /** Returns the number of floats in a patch, which is the number of weights in a filter. */
  int patchSize() {
    return KERNEL_SIZE * patchRowSize();
  }

  int parameterCount() {
    return outChannels * (1 + patchSize());
  }

  /** Returns the offset of each patch in the input, counted from the start of its window. */
  int[] patchStarts() {
    return new int[] {0, inChannels, inputRowSize(), inputRowSize() + inChannels};
  }

  /** Returns the offset of each window in the input. */
  int[] windowStarts() {
    int[] starts = new int[windowCount()];
    for (int i = 0; i < starts.length; i++) {
      starts[i] = 2 * (i / outWidth() * inputRowSize() + i % outWidth() * inChannels);
    }
    return starts;
  }

  /** Maps each index of a patch (3, 3, inChannels) to that of a filter (inChannels, 3, 3). */
  int[] weightOrder() {
    int[] order = new int[patchSize()];
    for (int i = 0; i < order.length; i++) {
      order[i] = i % inChannels * KERNEL_SIZE * KERNEL_SIZE + i / inChannels;
    }
    return order;
  }

  /**
   * Returns the index of a filter's first weight among the parameters, which begin with the bias.
   */
  int firstWeight(int filter) {
    return outChannels + filter * patchSize();
  }
}
