package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.INDEX_MASK;
import static io.trainyard.simd.featuremap.FeatureMap.BLOCK;

import jdk.incubator.vector.FloatVector;

/**
 * The innermost loops of {@link PooledBackward}, for one filter and one vector of channels. The
 * nine taps of the filter stay in registers.
 */
final class PooledKernels {
  private PooledKernels() {}

  /** Adds gradient * patch to the taps of gradWeight, for each maximum. */
  static void addGradWeight(
      Maxima maxima, int filter, float[] input, int from, float[] gradWeight, int taps) {
    int[] patches = maxima.patches;
    float[] values = maxima.gradients;
    int first = filter * Maxima.FILTER_STRIDE;
    int end = first + maxima.counts[filter];
    int rowSize = maxima.rowSize;
    int at = taps & INDEX_MASK;
    FloatVector w0 = FloatVector.fromArray(FLOATS, gradWeight, at);
    FloatVector w1 = FloatVector.fromArray(FLOATS, gradWeight, at + BLOCK);
    FloatVector w2 = FloatVector.fromArray(FLOATS, gradWeight, at + 2 * BLOCK);
    FloatVector w3 = FloatVector.fromArray(FLOATS, gradWeight, at + 3 * BLOCK);
    FloatVector w4 = FloatVector.fromArray(FLOATS, gradWeight, at + 4 * BLOCK);
    FloatVector w5 = FloatVector.fromArray(FLOATS, gradWeight, at + 5 * BLOCK);
    FloatVector w6 = FloatVector.fromArray(FLOATS, gradWeight, at + 6 * BLOCK);
    FloatVector w7 = FloatVector.fromArray(FLOATS, gradWeight, at + 7 * BLOCK);
    FloatVector w8 = FloatVector.fromArray(FLOATS, gradWeight, at + 8 * BLOCK);
    for (int i = first; i < end; i++) {
      int top = (from + patches[i]) & INDEX_MASK;
      int middle = (top + rowSize) & INDEX_MASK;
      int bottom = (middle + rowSize) & INDEX_MASK;
      FloatVector g = FloatVector.broadcast(FLOATS, values[i]);
      w0 = g.fma(FloatVector.fromArray(FLOATS, input, top), w0);
      w1 = g.fma(FloatVector.fromArray(FLOATS, input, top + BLOCK), w1);
      w2 = g.fma(FloatVector.fromArray(FLOATS, input, top + 2 * BLOCK), w2);
      w3 = g.fma(FloatVector.fromArray(FLOATS, input, middle), w3);
      w4 = g.fma(FloatVector.fromArray(FLOATS, input, middle + BLOCK), w4);
      w5 = g.fma(FloatVector.fromArray(FLOATS, input, middle + 2 * BLOCK), w5);
      w6 = g.fma(FloatVector.fromArray(FLOATS, input, bottom), w6);
      w7 = g.fma(FloatVector.fromArray(FLOATS, input, bottom + BLOCK), w7);
      w8 = g.fma(FloatVector.fromArray(FLOATS, input, bottom + 2 * BLOCK), w8);
    }
    w0.intoArray(gradWeight, at);
    w1.intoArray(gradWeight, at + BLOCK);
    w2.intoArray(gradWeight, at + 2 * BLOCK);
    w3.intoArray(gradWeight, at + 3 * BLOCK);
    w4.intoArray(gradWeight, at + 4 * BLOCK);
    w5.intoArray(gradWeight, at + 5 * BLOCK);
    w6.intoArray(gradWeight, at + 6 * BLOCK);
    w7.intoArray(gradWeight, at + 7 * BLOCK);
    w8.intoArray(gradWeight, at + 8 * BLOCK);
  }

  /** Adds gradient * taps to the patch of gradInput, for each maximum. */
  static void addGradInput(
      Maxima maxima, int filter, float[] gradInput, int from, float[] weight, int taps) {
    int[] patches = maxima.patches;
    float[] values = maxima.gradients;
    int first = filter * Maxima.FILTER_STRIDE;
    int end = first + maxima.counts[filter];
    int rowSize = maxima.rowSize;
    int at = taps & INDEX_MASK;
    FloatVector w0 = FloatVector.fromArray(FLOATS, weight, at);
    FloatVector w1 = FloatVector.fromArray(FLOATS, weight, at + BLOCK);
    FloatVector w2 = FloatVector.fromArray(FLOATS, weight, at + 2 * BLOCK);
    FloatVector w3 = FloatVector.fromArray(FLOATS, weight, at + 3 * BLOCK);
    FloatVector w4 = FloatVector.fromArray(FLOATS, weight, at + 4 * BLOCK);
    FloatVector w5 = FloatVector.fromArray(FLOATS, weight, at + 5 * BLOCK);
    FloatVector w6 = FloatVector.fromArray(FLOATS, weight, at + 6 * BLOCK);
    FloatVector w7 = FloatVector.fromArray(FLOATS, weight, at + 7 * BLOCK);
    FloatVector w8 = FloatVector.fromArray(FLOATS, weight, at + 8 * BLOCK);
    for (int i = first; i < end; i++) {
      int top = (from + patches[i]) & INDEX_MASK;
      int middle = (top + rowSize) & INDEX_MASK;
      int bottom = (middle + rowSize) & INDEX_MASK;
      FloatVector g = FloatVector.broadcast(FLOATS, values[i]);
      g.fma(w0, FloatVector.fromArray(FLOATS, gradInput, top)).intoArray(gradInput, top);
      g.fma(w1, FloatVector.fromArray(FLOATS, gradInput, top + BLOCK))
          .intoArray(gradInput, top + BLOCK);
      g.fma(w2, FloatVector.fromArray(FLOATS, gradInput, top + 2 * BLOCK))
          .intoArray(gradInput, top + 2 * BLOCK);
      g.fma(w3, FloatVector.fromArray(FLOATS, gradInput, middle)).intoArray(gradInput, middle);
      g.fma(w4, FloatVector.fromArray(FLOATS, gradInput, middle + BLOCK))
          .intoArray(gradInput, middle + BLOCK);
      g.fma(w5, FloatVector.fromArray(FLOATS, gradInput, middle + 2 * BLOCK))
          .intoArray(gradInput, middle + 2 * BLOCK);
      g.fma(w6, FloatVector.fromArray(FLOATS, gradInput, bottom)).intoArray(gradInput, bottom);
      g.fma(w7, FloatVector.fromArray(FLOATS, gradInput, bottom + BLOCK))
          .intoArray(gradInput, bottom + BLOCK);
      g.fma(w8, FloatVector.fromArray(FLOATS, gradInput, bottom + 2 * BLOCK))
          .intoArray(gradInput, bottom + 2 * BLOCK);
    }
  }
}
