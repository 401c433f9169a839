package io.trainyard.simd.convolution;

/**
 * The sizes of a convolution of 3x3 pixels without padding, followed by a pooling of 2x2 pixels.
 * Input and output are ordered by row, column, channel.
 *
 * <p>A <em>patch</em> is the input under a filter: three rows of three pixels. A <em>window</em> is
 * one pixel of the output: the maximum of the convolutions of four patches.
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

  /** The shape of the convolution that takes the output of this one. */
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

  /** The numbers in a row of the input. */
  int inputRowSize() {
    return width * inChannels;
  }

  /** The numbers in a row of a patch, which are adjacent in the input. */
  int patchRowSize() {
    return KERNEL_SIZE * inChannels;
  }

  /** The number of weights of one filter. */
  int patchSize() {
    return KERNEL_SIZE * patchRowSize();
  }

  int parameterCount() {
    return outChannels * (1 + patchSize());
  }

  /** For each patch of a window, how far its first input is from that of the window. */
  int[] patchStarts() {
    return new int[] {0, inChannels, inputRowSize(), inputRowSize() + inChannels};
  }

  /** For each window, the index of its first input. */
  int[] windowStarts() {
    int[] starts = new int[windowCount()];
    for (int i = 0; i < starts.length; i++) {
      starts[i] = 2 * (i / outWidth() * inputRowSize() + i % outWidth() * inChannels);
    }
    return starts;
  }

  /**
   * For each number of a patch, the index of its weight among those of a filter, which are ordered
   * by channel, row, column.
   */
  int[] weightOrder() {
    int[] order = new int[patchSize()];
    for (int i = 0; i < order.length; i++) {
      order[i] = i % inChannels * KERNEL_SIZE * KERNEL_SIZE + i / inChannels;
    }
    return order;
  }

  /** The index of a filter's first weight among the parameters, which begin with the biases. */
  int firstWeight(int filter) {
    return outChannels + filter * patchSize();
  }
}
