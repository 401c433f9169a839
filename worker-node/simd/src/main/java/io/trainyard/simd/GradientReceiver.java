package io.trainyard.simd;

/**
 * Receives the gradient of a network's parameters piece by piece, while the piece is in the
 * processor's cache. So the whole gradient need not be stored. Several threads call it at a time,
 * for different parameters.
 */
@FunctionalInterface
public interface GradientReceiver {
  /**
   * Receives the gradient of consecutive parameters, summed over the items.
   *
   * @param offset the index of the first of these parameters in the network
   * @param from the index of its gradient in the array
   * @param decays whether weight decay applies to these parameters. A {@link Layer} passes false
   *     for its biases, whereas fine-tuning passes true for all parameters.
   */
  void accept(int offset, float[] gradient, int from, int length, boolean decays);

  /**
   * Returns the receiver for a layer that sums the micro-batches itself. Such a layer hands over
   * its gradient only once, in the last micro-batch.
   */
  default GradientReceiver forWholeBatch() {
    return this;
  }
}
