package io.trainyard.simd.featuremap.convolution;

import io.trainyard.simd.featuremap.FeatureMap;

/**
 * The settings of a convolution with square filters.
 *
 * @param padding the pixels of zeros on each side of the input
 */
public record Conv2d(int filters, int size, int stride, int padding, boolean hasBias) {
  public FeatureMap output(FeatureMap input) {
    return FeatureMap.of(side(input.height()), side(input.width()), filters);
  }

  /** Returns the number of weights of one filter. */
  int fanIn(FeatureMap input) {
    return input.channels() * size * size;
  }

  int biasCount() {
    return hasBias ? filters : 0;
  }

  private int side(int inputSide) {
    if (inputSide + 2 * padding < size) {
      throw new IllegalArgumentException(this + " is larger than a side of " + inputSide);
    }
    return (inputSide + 2 * padding - size) / stride + 1;
  }
}
