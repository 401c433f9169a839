package io.trainyard.simd;

import java.nio.FloatBuffer;

/** Sums the gradients of a batch's slices outside the heap. Not thread-safe. */
final class GradientSum {
  private final FloatBuffer sum;
  private float[] piece = new float[0];

  GradientSum(FloatBuffer sum) {
    this.sum = sum;
  }

  /** The receiver for a slice. That for the last one passes the sums on to the update. */
  GradientReceiver ofSlice(boolean first, boolean last, GradientReceiver update) {
    GradientReceiver next =
        last
            ? update
            : (parameter, gradient, from, length, weights) ->
                sum.put(parameter, gradient, from, length);
    return first
        ? next
        : (parameter, gradient, from, length, weights) ->
            next.accept(
                parameter, plusEarlier(parameter, gradient, from, length), 0, length, weights);
  }

  private float[] plusEarlier(int parameter, float[] gradient, int from, int length) {
    if (piece.length < length) {
      piece = new float[length];
    }
    sum.get(parameter, piece, 0, length);
    for (int i = 0; i < length; i++) {
      piece[i] += gradient[from + i];
    }
    return piece;
  }
}
