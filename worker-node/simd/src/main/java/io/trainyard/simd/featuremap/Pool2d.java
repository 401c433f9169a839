package io.trainyard.simd.featuremap;

/**
 * Max or average pooling without padding. Pixels that fill no whole window are left out.
 *
 * @param max whether it takes the maximum of a window, and not its mean
 */
public record Pool2d(boolean max, int height, int width, int stride) {
  public FeatureMap output(FeatureMap input) {
    if (input.height() < height || input.width() < width) {
      throw new IllegalArgumentException(this + " is larger than " + input);
    }
    return input.resized(
        (input.height() - height) / stride + 1, (input.width() - width) / stride + 1);
  }
}
