package io.trainyard.simd.convolution;

/**
 * The sizes of a convolution of 3x3 pixels without padding, followed by a pooling of 2x2 pixels.
 * Input and output are ordered by row, column, channel.
 *
 * <p>A <em>patch</em> is the input under a filter: three rows of three pixels. A <em>window</em> is
 * one pixel of the output: the maximum of the convolutions of four patches.
 */
record ConvolutionShape(int height, int width, int channels, int filters) {
  static final int SIDE = 3;
  static final int PATCHES_IN_WINDOW = 4;

  ConvolutionShape {
    if (height <= SIDE || width <= SIDE || channels < 1 || filters < 1) {
      throw new IllegalArgumentException(
          "no convolution of " + height + "x" + width + "x" + channels + " to " + filters);
    }
  }

  /** The shape of the convolution that takes the output of this one. */
  ConvolutionShape next(int nextFilters) {
    return new ConvolutionShape(outHeight(), outWidth(), filters, nextFilters);
  }

  int outHeight() {
    return (height - SIDE + 1) / 2;
  }

  int outWidth() {
    return (width - SIDE + 1) / 2;
  }

  int windows() {
    return outHeight() * outWidth();
  }

  int inputs() {
    return height * inputRow();
  }

  int outputs() {
    return windows() * filters;
  }

  /** The numbers in a row of the input. */
  int inputRow() {
    return width * channels;
  }

  /** The numbers in a row of a patch, which are adjacent in the input. */
  int patchRow() {
    return SIDE * channels;
  }

  /** The number of weights of one filter. */
  int weights() {
    return SIDE * patchRow();
  }

  int parameters() {
    return filters * (1 + weights());
  }

  /** For each patch of a window, how far its first input is from that of the window. */
  int[] patchStarts() {
    return new int[] {0, channels, inputRow(), inputRow() + channels};
  }

  /** For each window, the index of its first input. */
  int[] windowStarts() {
    int[] starts = new int[windows()];
    for (int i = 0; i < starts.length; i++) {
      starts[i] = 2 * (i / outWidth() * inputRow() + i % outWidth() * channels);
    }
    return starts;
  }

  /**
   * For each number of a patch, the index of its weight among those of a filter, which are ordered
   * by channel, row, column.
   */
  int[] weightOrder() {
    int[] order = new int[weights()];
    for (int i = 0; i < order.length; i++) {
      order[i] = i % channels * SIDE * SIDE + i / channels;
    }
    return order;
  }

  /** The index of a filter's first weight among the parameters, which begin with the biases. */
  int firstWeight(int filter) {
    return filters + filter * weights();
  }
}
