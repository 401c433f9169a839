package io.trainyard.simd;

import java.nio.FloatBuffer;

/** Sums the gradients of a batch's slices outside the heap. */
final class GradientAccumulator {
  private final FloatBuffer sum;

  GradientAccumulator(FloatBuffer sum) {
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
            passWithEarlier(parameter, gradient, from, length, weights, next);
  }

  private void passWithEarlier(
      int parameter, float[] gradient, int from, int length, boolean weights, GradientReceiver to) {
    float[] piece = Workspace.ofThread().sums;
    for (int done = 0; done < length; done += piece.length) {
      int block = Math.min(piece.length, length - done);
      sum.get(parameter + done, piece, 0, block);
      for (int i = 0; i < block; i++) {
        piece[i] += gradient[from + done + i];
      }
      to.accept(parameter + done, piece, 0, block, weights);
    }
  }
}
