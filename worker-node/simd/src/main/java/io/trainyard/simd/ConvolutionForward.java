package io.trainyard.simd;

import static io.trainyard.simd.ConvolutionShape.PATCHES_IN_WINDOW;
import static io.trainyard.simd.ConvolutionShape.SIDE;
import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;

/**
 * Computes convolution, pooling and ReLU of one item, a few windows at a time. So the output of the
 * convolution, which is four times as large as the result, never leaves the processor's cache. Not
 * thread-safe.
 */
final class ConvolutionForward {
  /** The winner of an output that the ReLU has set to zero. */
  static final int NO_WINNER = PATCHES_IN_WINDOW;

  /** Their patches fill whole tiles. */
  private static final int WINDOWS_AT_ONCE = 27;

  private final ConvolutionShape shape;
  private final int filters;
  private final int patchRow;
  private final int inputRow;
  private final int[] windowStarts;
  private final int[] patchStarts;
  private final Panels weights = new Panels();
  private final float[] biases;
  private final Matrix patches;
  private final Matrix sums;

  ConvolutionForward(ConvolutionShape shape) {
    this.shape = shape;
    this.filters = shape.filters();
    this.patchRow = shape.patchRow();
    this.inputRow = shape.inputRow();
    this.windowStarts = shape.windowStarts();
    this.patchStarts = shape.patchStarts();
    this.biases = new float[Matrix.roundUp(filters, LANES)];
    this.patches = new Matrix().reserve(WINDOWS_AT_ONCE * PATCHES_IN_WINDOW, shape.weights());
    this.sums = new Matrix().reserve(WINDOWS_AT_ONCE * PATCHES_IN_WINDOW, filters);
  }

  void load(float[] parameters, int from) {
    System.arraycopy(parameters, from, biases, 0, filters);
    int[] order = shape.weightOrder();
    Matrix byPatch = new Matrix().reserve(order.length, filters);
    for (int i = 0; i < order.length; i++) {
      float[] row = byPatch.row(i);
      int first = from + shape.firstWeight(0) + order[i];
      for (int filter = 0; filter < filters; filter++) {
        row[filter] = parameters[first + filter * order.length];
      }
    }
    weights.pack(byPatch.whole(), order.length, filters);
  }

  /**
   * Both results need room for a vector more than the shape has outputs.
   *
   * @param winners receives for each output which patch of its window had the maximum, 0 to 3, or
   *     {@link #NO_WINNER}
   */
  void apply(float[] input, float[] output, float[] winners) {
    float[][] rows = sums.rows();
    for (int first = 0; first < windowStarts.length; first += WINDOWS_AT_ONCE) {
      int windows = Math.min(WINDOWS_AT_ONCE, windowStarts.length - first);
      copyPatches(input, first, windows * PATCHES_IN_WINDOW);
      weights.multiply(patches.whole(), windows * PATCHES_IN_WINDOW, sums.whole(), false);
      // What a window writes beyond its last filter is overwritten by the next one.
      for (int window = 0; window < windows; window++) {
        pool(rows, window * PATCHES_IN_WINDOW, output, winners, (first + window) * filters);
      }
    }
  }

  private void copyPatches(float[] input, int firstWindow, int count) {
    float[][] rows = patches.rows();
    for (int i = 0; i < count; i++) {
      float[] patch = rows[i];
      int start =
          windowStarts[firstWindow + i / PATCHES_IN_WINDOW] + patchStarts[i % PATCHES_IN_WINDOW];
      for (int row = 0; row < SIDE; row++) {
        int from = start + row * inputRow;
        if (patchRow == SIDE) {
          // For the three numbers of a grey picture, a call would take longer.
          patch[row * SIDE] = input[from];
          patch[row * SIDE + 1] = input[from + 1];
          patch[row * SIDE + 2] = input[from + 2];
        } else {
          System.arraycopy(input, from, patch, row * patchRow, patchRow);
        }
      }
    }
  }

  /** Of equal sums, the first wins. If all are NaN, so is the result: the training has diverged. */
  private void pool(float[][] rows, int first, float[] output, float[] winners, int to) {
    for (int filter = 0; filter < filters; filter += LANES) {
      FloatVector best = FloatVector.fromArray(FLOATS, rows[first], filter);
      FloatVector second = FloatVector.fromArray(FLOATS, rows[first + 1], filter);
      FloatVector third = FloatVector.fromArray(FLOATS, rows[first + 2], filter);
      FloatVector fourth = FloatVector.fromArray(FLOATS, rows[first + 3], filter);
      FloatVector winner = FloatVector.zero(FLOATS).blend(1f, best.lt(second));
      best = best.blend(second, best.lt(second));
      winner = winner.blend(2f, best.lt(third));
      best = best.blend(third, best.lt(third));
      winner = winner.blend(3f, best.lt(fourth));
      best = best.blend(fourth, best.lt(fourth)).add(FloatVector.fromArray(FLOATS, biases, filter));
      VectorMask<Float> off = best.lt(Float.MIN_NORMAL);
      best.blend(0f, off).intoArray(output, to + filter);
      winner.blend((float) NO_WINNER, off).intoArray(winners, to + filter);
    }
  }
}
