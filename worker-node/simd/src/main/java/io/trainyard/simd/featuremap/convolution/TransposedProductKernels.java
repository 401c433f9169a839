package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.INDEX_MASK;
import static io.trainyard.simd.featuremap.FeatureMap.BLOCK;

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
    FloatVector a1 = FloatVector.fromArray(FLOATS, result, to + BLOCK);
    FloatVector a2 = FloatVector.fromArray(FLOATS, result, to + 2 * BLOCK);
    FloatVector a3 = FloatVector.fromArray(FLOATS, result, to + 3 * BLOCK);
    FloatVector a4 = FloatVector.fromArray(FLOATS, result, to + 4 * BLOCK);
    FloatVector a5 = FloatVector.fromArray(FLOATS, result, to + 5 * BLOCK);
    FloatVector a6 = FloatVector.fromArray(FLOATS, result, to + 6 * BLOCK);
    FloatVector a7 = FloatVector.fromArray(FLOATS, result, to + 7 * BLOCK);
    int depth = product.depth & DEPTH_MASK;
    for (int i = 0; i < depth; i++, at = (at + BLOCK) & INDEX_MASK) {
      int x = from + i * BLOCK;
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
    a1.intoArray(result, to + BLOCK);
    a2.intoArray(result, to + 2 * BLOCK);
    a3.intoArray(result, to + 3 * BLOCK);
    a4.intoArray(result, to + 4 * BLOCK);
    a5.intoArray(result, to + 5 * BLOCK);
    a6.intoArray(result, to + 6 * BLOCK);
    a7.intoArray(result, to + 7 * BLOCK);
  }

  /** Computes two vectors of each row, which takes 19 registers. */
  static void wide(BlockedProduct product, int leftStart, int rightStart, int resultStart) {
    float[] left = product.left;
    float[] right = product.right;
    float[] result = product.result;
    int from = leftStart & INDEX_MASK;
    int at = rightStart & INDEX_MASK;
    int to = resultStart & INDEX_MASK;
    int gap = product.rightGap & INDEX_MASK;
    int second = (to + product.resultGap) & INDEX_MASK;
    FloatVector a0 = FloatVector.fromArray(FLOATS, result, to);
    FloatVector b0 = FloatVector.fromArray(FLOATS, result, second);
    FloatVector a1 = FloatVector.fromArray(FLOATS, result, to + BLOCK);
    FloatVector b1 = FloatVector.fromArray(FLOATS, result, second + BLOCK);
    FloatVector a2 = FloatVector.fromArray(FLOATS, result, to + 2 * BLOCK);
    FloatVector b2 = FloatVector.fromArray(FLOATS, result, second + 2 * BLOCK);
    FloatVector a3 = FloatVector.fromArray(FLOATS, result, to + 3 * BLOCK);
    FloatVector b3 = FloatVector.fromArray(FLOATS, result, second + 3 * BLOCK);
    FloatVector a4 = FloatVector.fromArray(FLOATS, result, to + 4 * BLOCK);
    FloatVector b4 = FloatVector.fromArray(FLOATS, result, second + 4 * BLOCK);
    FloatVector a5 = FloatVector.fromArray(FLOATS, result, to + 5 * BLOCK);
    FloatVector b5 = FloatVector.fromArray(FLOATS, result, second + 5 * BLOCK);
    FloatVector a6 = FloatVector.fromArray(FLOATS, result, to + 6 * BLOCK);
    FloatVector b6 = FloatVector.fromArray(FLOATS, result, second + 6 * BLOCK);
    FloatVector a7 = FloatVector.fromArray(FLOATS, result, to + 7 * BLOCK);
    FloatVector b7 = FloatVector.fromArray(FLOATS, result, second + 7 * BLOCK);
    int depth = product.depth & DEPTH_MASK;
    for (int i = 0; i < depth; i++, at = (at + BLOCK) & INDEX_MASK) {
      int x = from + i * BLOCK;
      FloatVector a = FloatVector.fromArray(FLOATS, right, at);
      FloatVector b = FloatVector.fromArray(FLOATS, right, at + gap);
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
    b0.intoArray(result, second);
    a1.intoArray(result, to + BLOCK);
    b1.intoArray(result, second + BLOCK);
    a2.intoArray(result, to + 2 * BLOCK);
    b2.intoArray(result, second + 2 * BLOCK);
    a3.intoArray(result, to + 3 * BLOCK);
    b3.intoArray(result, second + 3 * BLOCK);
    a4.intoArray(result, to + 4 * BLOCK);
    b4.intoArray(result, second + 4 * BLOCK);
    a5.intoArray(result, to + 5 * BLOCK);
    b5.intoArray(result, second + 5 * BLOCK);
    a6.intoArray(result, to + 6 * BLOCK);
    b6.intoArray(result, second + 6 * BLOCK);
    a7.intoArray(result, to + 7 * BLOCK);
    b7.intoArray(result, second + 7 * BLOCK);
  }
}
