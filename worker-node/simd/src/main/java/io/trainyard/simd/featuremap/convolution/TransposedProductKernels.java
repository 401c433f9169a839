package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.INDEX_MASK;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.featuremap.convolution.BlockedMatrices.PANEL;

import jdk.incubator.vector.FloatVector;

/** The innermost loops of {@code result += leftᵀ right}, for eight rows of the result. */
final class TransposedProductKernels {
  /** Bounds the depth for the compiler, as {@code INDEX_MASK} bounds an index. */
  private static final int DEPTH_MASK = 2 * Lowering.MAX_TILES - 1;

  private TransposedProductKernels() {}

  /** Computes one vector of each row. */
  static void narrow(BlockedProduct product, int leftStart, int rightStart, int resultStart) {
    float[] left = product.left;
    float[] right = product.right;
    float[] result = product.result;
    int from = leftStart & INDEX_MASK;
    int at = rightStart & INDEX_MASK;
    int to = resultStart & INDEX_MASK;
    FloatVector a0 = FloatVector.fromArray(FLOATS, result, to);
    FloatVector a1 = FloatVector.fromArray(FLOATS, result, to + PANEL);
    FloatVector a2 = FloatVector.fromArray(FLOATS, result, to + 2 * PANEL);
    FloatVector a3 = FloatVector.fromArray(FLOATS, result, to + 3 * PANEL);
    FloatVector a4 = FloatVector.fromArray(FLOATS, result, to + 4 * PANEL);
    FloatVector a5 = FloatVector.fromArray(FLOATS, result, to + 5 * PANEL);
    FloatVector a6 = FloatVector.fromArray(FLOATS, result, to + 6 * PANEL);
    FloatVector a7 = FloatVector.fromArray(FLOATS, result, to + 7 * PANEL);
    int depth = product.depth & DEPTH_MASK;
    for (int i = 0; i < depth; i++, at = (at + PANEL) & INDEX_MASK) {
      int x = from + i * PANEL;
      FloatVector a = FloatVector.fromArray(FLOATS, right, at);
      a0 = FloatVector.broadcast(FLOATS, left[x]).fma(a, a0);
      a1 = FloatVector.broadcast(FLOATS, left[x + 1]).fma(a, a1);
      a2 = FloatVector.broadcast(FLOATS, left[x + 2]).fma(a, a2);
      a3 = FloatVector.broadcast(FLOATS, left[x + 3]).fma(a, a3);
      a4 = FloatVector.broadcast(FLOATS, left[x + 4]).fma(a, a4);
      a5 = FloatVector.broadcast(FLOATS, left[x + 5]).fma(a, a5);
      a6 = FloatVector.broadcast(FLOATS, left[x + 6]).fma(a, a6);
      a7 = FloatVector.broadcast(FLOATS, left[x + 7]).fma(a, a7);
    }
    a0.intoArray(result, to);
    a1.intoArray(result, to + PANEL);
    a2.intoArray(result, to + 2 * PANEL);
    a3.intoArray(result, to + 3 * PANEL);
    a4.intoArray(result, to + 4 * PANEL);
    a5.intoArray(result, to + 5 * PANEL);
    a6.intoArray(result, to + 6 * PANEL);
    a7.intoArray(result, to + 7 * PANEL);
  }

  /** Computes two vectors of each row, which takes 19 registers. */
  static void wide(BlockedProduct product, int leftStart, int rightStart, int resultStart) {
    float[] left = product.left;
    float[] right = product.right;
    float[] result = product.result;
    int from = leftStart & INDEX_MASK;
    int at = rightStart & INDEX_MASK;
    int to = resultStart & INDEX_MASK;
    FloatVector a0 = FloatVector.fromArray(FLOATS, result, to);
    FloatVector b0 = FloatVector.fromArray(FLOATS, result, to + LANES);
    FloatVector a1 = FloatVector.fromArray(FLOATS, result, to + PANEL);
    FloatVector b1 = FloatVector.fromArray(FLOATS, result, to + LANES + PANEL);
    FloatVector a2 = FloatVector.fromArray(FLOATS, result, to + 2 * PANEL);
    FloatVector b2 = FloatVector.fromArray(FLOATS, result, to + LANES + 2 * PANEL);
    FloatVector a3 = FloatVector.fromArray(FLOATS, result, to + 3 * PANEL);
    FloatVector b3 = FloatVector.fromArray(FLOATS, result, to + LANES + 3 * PANEL);
    FloatVector a4 = FloatVector.fromArray(FLOATS, result, to + 4 * PANEL);
    FloatVector b4 = FloatVector.fromArray(FLOATS, result, to + LANES + 4 * PANEL);
    FloatVector a5 = FloatVector.fromArray(FLOATS, result, to + 5 * PANEL);
    FloatVector b5 = FloatVector.fromArray(FLOATS, result, to + LANES + 5 * PANEL);
    FloatVector a6 = FloatVector.fromArray(FLOATS, result, to + 6 * PANEL);
    FloatVector b6 = FloatVector.fromArray(FLOATS, result, to + LANES + 6 * PANEL);
    FloatVector a7 = FloatVector.fromArray(FLOATS, result, to + 7 * PANEL);
    FloatVector b7 = FloatVector.fromArray(FLOATS, result, to + LANES + 7 * PANEL);
    int depth = product.depth & DEPTH_MASK;
    for (int i = 0; i < depth; i++, at = (at + PANEL) & INDEX_MASK) {
      int x = from + i * PANEL;
      FloatVector a = FloatVector.fromArray(FLOATS, right, at);
      FloatVector b = FloatVector.fromArray(FLOATS, right, at + LANES);
      FloatVector value = FloatVector.broadcast(FLOATS, left[x]);
      a0 = value.fma(a, a0);
      b0 = value.fma(b, b0);
      value = FloatVector.broadcast(FLOATS, left[x + 1]);
      a1 = value.fma(a, a1);
      b1 = value.fma(b, b1);
      value = FloatVector.broadcast(FLOATS, left[x + 2]);
      a2 = value.fma(a, a2);
      b2 = value.fma(b, b2);
      value = FloatVector.broadcast(FLOATS, left[x + 3]);
      a3 = value.fma(a, a3);
      b3 = value.fma(b, b3);
      value = FloatVector.broadcast(FLOATS, left[x + 4]);
      a4 = value.fma(a, a4);
      b4 = value.fma(b, b4);
      value = FloatVector.broadcast(FLOATS, left[x + 5]);
      a5 = value.fma(a, a5);
      b5 = value.fma(b, b5);
      value = FloatVector.broadcast(FLOATS, left[x + 6]);
      a6 = value.fma(a, a6);
      b6 = value.fma(b, b6);
      value = FloatVector.broadcast(FLOATS, left[x + 7]);
      a7 = value.fma(a, a7);
      b7 = value.fma(b, b7);
    }
    a0.intoArray(result, to);
    b0.intoArray(result, to + LANES);
    a1.intoArray(result, to + PANEL);
    b1.intoArray(result, to + LANES + PANEL);
    a2.intoArray(result, to + 2 * PANEL);
    b2.intoArray(result, to + LANES + 2 * PANEL);
    a3.intoArray(result, to + 3 * PANEL);
    b3.intoArray(result, to + LANES + 3 * PANEL);
    a4.intoArray(result, to + 4 * PANEL);
    b4.intoArray(result, to + LANES + 4 * PANEL);
    a5.intoArray(result, to + 5 * PANEL);
    b5.intoArray(result, to + LANES + 5 * PANEL);
    a6.intoArray(result, to + 6 * PANEL);
    b6.intoArray(result, to + LANES + 6 * PANEL);
    a7.intoArray(result, to + 7 * PANEL);
    b7.intoArray(result, to + LANES + 7 * PANEL);
  }
}
