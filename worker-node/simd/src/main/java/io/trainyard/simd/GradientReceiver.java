package io.trainyard.simd;

/**
 * Takes the gradient of a network piece by piece, while the piece is in the processor's cache.
 * Several threads call it at a time, for different parameters.
 */
@FunctionalInterface
public interface GradientReceiver {
  /**
   * Takes the gradient of consecutive parameters, summed over the items.
   *
   * @param offset the index of the first one in the network
   * @param decays false for biases, which never decay
   */
  void accept(int offset, float[] gradient, int from, int length, boolean decays);
}
