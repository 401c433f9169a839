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
   * @param parameter the index of the first one in the network
   * @param weights false for biases, which never decay
   */
  void accept(int parameter, float[] gradient, int from, int length, boolean weights);
}
