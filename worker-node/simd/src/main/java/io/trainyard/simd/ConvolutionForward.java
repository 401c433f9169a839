package io.trainyard.simd;

import static io.trainyard.simd.ConvolutionShape.PATCHES_IN_WINDOW;
import static io.trainyard.simd.ConvolutionShape.SIDE;
import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;

/**
 * Computes convolution, pooling and ReLU of one item in one pass, so that the output of the
 * convolution, which is four times as large as the result, is never stored. Not thread-safe.
 */
final class ConvolutionForward {
  /** The winner of an output that the ReLU has set to zero. */
  static final int NO_WINNER = PATCHES_IN_WINDOW;

  /** Filters computed at once. With four patches, their sums fill half of 16 registers. */
  static final int BLOCK = 2 * LANES;

  private final ConvolutionShape shape;
  private final int[] windowStarts;
  private final int[] weightOrder;
  private final int[] patchStarts;

  /** Copies of a window's patches: with one index for all, the JVM omits the bounds checks. */
  private final float[][] patches;

  /** For each block of filters, their weights by number of the patch, and then their biases. */
  private final float[][] blocks;

  private final float[] sums = new float[PATCHES_IN_WINDOW * BLOCK];

  ConvolutionForward(ConvolutionShape shape) {
    this.shape = shape;
    this.windowStarts = shape.windowStarts();
    this.weightOrder = shape.weightOrder();
    this.patchStarts = shape.patchStarts();
    this.patches = new float[PATCHES_IN_WINDOW][shape.weights()];
    this.blocks = new float[(shape.filters() - 1) / BLOCK + 1][(shape.weights() + 1) * BLOCK];
  }

  void load(float[] parameters, int from) {
    for (int filter = 0; filter < shape.filters(); filter++) {
      float[] block = blocks[filter / BLOCK];
      int weights = from + shape.firstWeight(filter);
      for (int i = 0; i < weightOrder.length; i++) {
        block[i * BLOCK + filter % BLOCK] = parameters[weights + weightOrder[i]];
      }
      block[weightOrder.length * BLOCK + filter % BLOCK] = parameters[from + filter];
    }
  }

  /**
   * Both results need room for {@link #BLOCK} more numbers than the shape has outputs.
   *
   * @param winners receives for each output which patch of its window had the maximum, 0 to 3, or
   *     {@link #NO_WINNER}
   */
  void apply(float[] input, float[] output, float[] winners) {
    // What the last block writes beyond the last filter is overwritten by the next window.
    for (int window = 0; window < windowStarts.length; window++) {
      for (int patch = 0; patch < PATCHES_IN_WINDOW; patch++) {
        copyPatch(input, windowStarts[window] + patchStarts[patch], patches[patch]);
      }
      for (int block = 0; block < blocks.length; block++) {
        convolve(blocks[block]);
        pool(output, winners, window * shape.filters() + block * BLOCK);
      }
    }
  }

  private void copyPatch(float[] input, int start, float[] patch) {
    int length = shape.patchRow();
    for (int row = 0; row < SIDE; row++) {
      int from = start + row * shape.inputRow();
      if (length == SIDE) {
        // For the three numbers of a grey picture, a call would take longer.
        patch[row * SIDE] = input[from];
        patch[row * SIDE + 1] = input[from + 1];
        patch[row * SIDE + 2] = input[from + 2];
      } else {
        System.arraycopy(input, from, patch, row * length, length);
      }
    }
  }

  /** Computes the sums of a block of filters for the four patches of a window. */
  private void convolve(float[] block) {
    float[] patch0 = patches[0];
    float[] patch1 = patches[1];
    float[] patch2 = patches[2];
    float[] patch3 = patches[3];
    FloatVector a0 = FloatVector.fromArray(FLOATS, block, patch0.length * BLOCK);
    FloatVector b0 = FloatVector.fromArray(FLOATS, block, patch0.length * BLOCK + LANES);
    FloatVector a1 = a0;
    FloatVector b1 = b0;
    FloatVector a2 = a0;
    FloatVector b2 = b0;
    FloatVector a3 = a0;
    FloatVector b3 = b0;
    for (int i = 0; i < patch0.length; i++) {
      FloatVector a = FloatVector.fromArray(FLOATS, block, i * BLOCK);
      FloatVector b = FloatVector.fromArray(FLOATS, block, i * BLOCK + LANES);
      FloatVector x = FloatVector.broadcast(FLOATS, patch0[i]);
      a0 = x.fma(a, a0);
      b0 = x.fma(b, b0);
      x = FloatVector.broadcast(FLOATS, patch1[i]);
      a1 = x.fma(a, a1);
      b1 = x.fma(b, b1);
      x = FloatVector.broadcast(FLOATS, patch2[i]);
      a2 = x.fma(a, a2);
      b2 = x.fma(b, b2);
      x = FloatVector.broadcast(FLOATS, patch3[i]);
      a3 = x.fma(a, a3);
      b3 = x.fma(b, b3);
    }
    a0.intoArray(sums, 0);
    b0.intoArray(sums, LANES);
    a1.intoArray(sums, BLOCK);
    b1.intoArray(sums, BLOCK + LANES);
    a2.intoArray(sums, 2 * BLOCK);
    b2.intoArray(sums, 2 * BLOCK + LANES);
    a3.intoArray(sums, 3 * BLOCK);
    b3.intoArray(sums, 3 * BLOCK + LANES);
  }

  /** Of equal sums, the first wins. If all are NaN, so is the result: the training has diverged. */
  private void pool(float[] output, float[] winners, int to) {
    for (int lane = 0; lane < BLOCK; lane += LANES) {
      FloatVector best = FloatVector.fromArray(FLOATS, sums, lane);
      FloatVector winner = FloatVector.zero(FLOATS);
      for (int patch = 1; patch < PATCHES_IN_WINDOW; patch++) {
        FloatVector sum = FloatVector.fromArray(FLOATS, sums, patch * BLOCK + lane);
        VectorMask<Float> greater = best.lt(sum);
        best = best.blend(sum, greater);
        winner = winner.blend((float) patch, greater);
      }
      VectorMask<Float> off = best.lt(Float.MIN_VALUE);
      best.blend(0f, off).intoArray(output, to + lane);
      winner.blend((float) NO_WINNER, off).intoArray(winners, to + lane);
    }
  }
}
