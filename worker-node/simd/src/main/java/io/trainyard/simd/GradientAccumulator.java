package io.trainyard.simd;

import java.nio.FloatBuffer;

/** Sums the gradients of a batch's micro-batches, in a buffer that may be outside the heap. */
final class GradientAccumulator {
  private final FloatBuffer sum;

  GradientAccumulator(FloatBuffer sum) {
    this.sum = sum;
  }

  /**
   * Returns the receiver for a micro-batch. The first one starts the sum, and the last one hands it
   * to the update. If a batch has only one, its gradient goes straight to the update.
   */
  GradientReceiver forMicroBatch(boolean first, boolean last, GradientReceiver update) {
    GradientReceiver next = last ? update : storing();
    return first
        ? next
        : new GradientReceiver() {
          @Override
          public void accept(int offset, float[] gradient, int from, int length, boolean decays) {
            addToSum(offset, gradient, from, length, decays, next);
          }

          @Override
          public GradientReceiver forWholeBatch() {
            return next;
          }
        };
  }

  /** Returns a receiver that only writes into the buffer. */
  GradientReceiver storing() {
    return (offset, gradient, from, length, decays) -> sum.put(offset, gradient, from, length);
  }

  private void addToSum(
      int offset, float[] gradient, int from, int length, boolean decays, GradientReceiver next) {
    float[] buffer = Workspace.current().gradientSums;
    for (int done = 0; done < length; done += buffer.length) {
      int block = Math.min(buffer.length, length - done);
      sum.get(offset + done, buffer, 0, block);
      for (int i = 0; i < block; i++) {
        buffer[i] += gradient[from + done + i];
      }
      next.accept(offset + done, buffer, 0, block, decays);
    }
  }
}
