package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.INDEX_MASK;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.featuremap.convolution.BlockedMatrices.PANEL;

import jdk.incubator.vector.FloatVector;

/**
 * The innermost loops of {@code result = left right}, for eight rows. They read the last row first,
 * so that the compiler checks the bounds of the others along with it, and the result after the
 * loop, which has no register to spare.
 */
final class ProductKernels {
  private ProductKernels() {}

  /** Computes one vector of each row. */
  static void narrow(BlockedProduct product, int leftStart, int rightStart, int resultStart) {
    float[] left = product.left;
    float[] right = product.right;
    int from = leftStart & INDEX_MASK;
    int at = rightStart & INDEX_MASK;
    FloatVector a0 = FloatVector.zero(FLOATS);
    FloatVector a1 = FloatVector.zero(FLOATS);
    FloatVector a2 = FloatVector.zero(FLOATS);
    FloatVector a3 = FloatVector.zero(FLOATS);
    FloatVector a4 = FloatVector.zero(FLOATS);
    FloatVector a5 = FloatVector.zero(FLOATS);
    FloatVector a6 = FloatVector.zero(FLOATS);
    FloatVector a7 = FloatVector.zero(FLOATS);
    int[] columns = product.leftColumns;
    for (int i = 0; i < columns.length; i++, at = (at + PANEL) & INDEX_MASK) {
      int x = (from + columns[i]) & INDEX_MASK;
      FloatVector a = FloatVector.fromArray(FLOATS, right, at);
      a7 = FloatVector.broadcast(FLOATS, left[x + 7 * PANEL]).fma(a, a7);
      a0 = FloatVector.broadcast(FLOATS, left[x]).fma(a, a0);
      a1 = FloatVector.broadcast(FLOATS, left[x + PANEL]).fma(a, a1);
      a2 = FloatVector.broadcast(FLOATS, left[x + 2 * PANEL]).fma(a, a2);
      a3 = FloatVector.broadcast(FLOATS, left[x + 3 * PANEL]).fma(a, a3);
      a4 = FloatVector.broadcast(FLOATS, left[x + 4 * PANEL]).fma(a, a4);
      a5 = FloatVector.broadcast(FLOATS, left[x + 5 * PANEL]).fma(a, a5);
      a6 = FloatVector.broadcast(FLOATS, left[x + 6 * PANEL]).fma(a, a6);
    }
    float[] result = product.result;
    int to = resultStart & INDEX_MASK;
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
    int from = leftStart & INDEX_MASK;
    int at = rightStart & INDEX_MASK;
    FloatVector a0 = FloatVector.zero(FLOATS);
    FloatVector b0 = FloatVector.zero(FLOATS);
    FloatVector a1 = FloatVector.zero(FLOATS);
    FloatVector b1 = FloatVector.zero(FLOATS);
    FloatVector a2 = FloatVector.zero(FLOATS);
    FloatVector b2 = FloatVector.zero(FLOATS);
    FloatVector a3 = FloatVector.zero(FLOATS);
    FloatVector b3 = FloatVector.zero(FLOATS);
    FloatVector a4 = FloatVector.zero(FLOATS);
    FloatVector b4 = FloatVector.zero(FLOATS);
    FloatVector a5 = FloatVector.zero(FLOATS);
    FloatVector b5 = FloatVector.zero(FLOATS);
    FloatVector a6 = FloatVector.zero(FLOATS);
    FloatVector b6 = FloatVector.zero(FLOATS);
    FloatVector a7 = FloatVector.zero(FLOATS);
    FloatVector b7 = FloatVector.zero(FLOATS);
    int[] columns = product.leftColumns;
    for (int i = 0; i < columns.length; i++, at = (at + PANEL) & INDEX_MASK) {
      int x = (from + columns[i]) & INDEX_MASK;
      FloatVector a = FloatVector.fromArray(FLOATS, right, at);
      FloatVector b = FloatVector.fromArray(FLOATS, right, at + LANES);
      FloatVector value = FloatVector.broadcast(FLOATS, left[x + 7 * PANEL]);
      a7 = value.fma(a, a7);
      b7 = value.fma(b, b7);
      value = FloatVector.broadcast(FLOATS, left[x]);
      a0 = value.fma(a, a0);
      b0 = value.fma(b, b0);
      value = FloatVector.broadcast(FLOATS, left[x + PANEL]);
      a1 = value.fma(a, a1);
      b1 = value.fma(b, b1);
      value = FloatVector.broadcast(FLOATS, left[x + 2 * PANEL]);
      a2 = value.fma(a, a2);
      b2 = value.fma(b, b2);
      value = FloatVector.broadcast(FLOATS, left[x + 3 * PANEL]);
      a3 = value.fma(a, a3);
      b3 = value.fma(b, b3);
      value = FloatVector.broadcast(FLOATS, left[x + 4 * PANEL]);
      a4 = value.fma(a, a4);
      b4 = value.fma(b, b4);
      value = FloatVector.broadcast(FLOATS, left[x + 5 * PANEL]);
      a5 = value.fma(a, a5);
      b5 = value.fma(b, b5);
      value = FloatVector.broadcast(FLOATS, left[x + 6 * PANEL]);
      a6 = value.fma(a, a6);
      b6 = value.fma(b, b6);
    }
    float[] result = product.result;
    int to = resultStart & INDEX_MASK;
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
