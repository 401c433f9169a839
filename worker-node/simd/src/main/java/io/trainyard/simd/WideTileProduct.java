package io.trainyard.simd;

import static io.trainyard.simd.Tile.WIDTH;
import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;

/**
 * The innermost loop for a {@link Tile} that is four vectors wide. Its sums fill 24 of the 32
 * registers of AVX-512. It is a third faster than the narrow one, because the loop's own
 * instructions count half as much.
 */
final class WideTileProduct {
  private WideTileProduct() {}

  static void compute(float[][] left, int row, int from, float[] panel, int depth, float[] sums) {
    float[] left0 = left[row];
    float[] left1 = left[row + 1];
    float[] left2 = left[row + 2];
    float[] left3 = left[row + 3];
    float[] left4 = left[row + 4];
    float[] left5 = left[row + 5];
    FloatVector a0 = FloatVector.zero(FLOATS);
    FloatVector b0 = a0;
    FloatVector c0 = a0;
    FloatVector d0 = a0;
    FloatVector a1 = a0;
    FloatVector b1 = a0;
    FloatVector c1 = a0;
    FloatVector d1 = a0;
    FloatVector a2 = a0;
    FloatVector b2 = a0;
    FloatVector c2 = a0;
    FloatVector d2 = a0;
    FloatVector a3 = a0;
    FloatVector b3 = a0;
    FloatVector c3 = a0;
    FloatVector d3 = a0;
    FloatVector a4 = a0;
    FloatVector b4 = a0;
    FloatVector c4 = a0;
    FloatVector d4 = a0;
    FloatVector a5 = a0;
    FloatVector b5 = a0;
    FloatVector c5 = a0;
    FloatVector d5 = a0;
    for (int i = 0; i < depth; i++) {
      int at = i * WIDTH;
      FloatVector a = FloatVector.fromArray(FLOATS, panel, at);
      FloatVector b = FloatVector.fromArray(FLOATS, panel, at + LANES);
      FloatVector c = FloatVector.fromArray(FLOATS, panel, at + 2 * LANES);
      FloatVector d = FloatVector.fromArray(FLOATS, panel, at + 3 * LANES);
      FloatVector x = FloatVector.broadcast(FLOATS, left0[from + i]);
      a0 = x.fma(a, a0);
      b0 = x.fma(b, b0);
      c0 = x.fma(c, c0);
      d0 = x.fma(d, d0);
      x = FloatVector.broadcast(FLOATS, left1[from + i]);
      a1 = x.fma(a, a1);
      b1 = x.fma(b, b1);
      c1 = x.fma(c, c1);
      d1 = x.fma(d, d1);
      x = FloatVector.broadcast(FLOATS, left2[from + i]);
      a2 = x.fma(a, a2);
      b2 = x.fma(b, b2);
      c2 = x.fma(c, c2);
      d2 = x.fma(d, d2);
      x = FloatVector.broadcast(FLOATS, left3[from + i]);
      a3 = x.fma(a, a3);
      b3 = x.fma(b, b3);
      c3 = x.fma(c, c3);
      d3 = x.fma(d, d3);
      x = FloatVector.broadcast(FLOATS, left4[from + i]);
      a4 = x.fma(a, a4);
      b4 = x.fma(b, b4);
      c4 = x.fma(c, c4);
      d4 = x.fma(d, d4);
      x = FloatVector.broadcast(FLOATS, left5[from + i]);
      a5 = x.fma(a, a5);
      b5 = x.fma(b, b5);
      c5 = x.fma(c, c5);
      d5 = x.fma(d, d5);
    }
    a0.intoArray(sums, 0);
    b0.intoArray(sums, LANES);
    c0.intoArray(sums, 2 * LANES);
    d0.intoArray(sums, 3 * LANES);
    a1.intoArray(sums, WIDTH);
    b1.intoArray(sums, WIDTH + LANES);
    c1.intoArray(sums, WIDTH + 2 * LANES);
    d1.intoArray(sums, WIDTH + 3 * LANES);
    a2.intoArray(sums, 2 * WIDTH);
    b2.intoArray(sums, 2 * WIDTH + LANES);
    c2.intoArray(sums, 2 * WIDTH + 2 * LANES);
    d2.intoArray(sums, 2 * WIDTH + 3 * LANES);
    a3.intoArray(sums, 3 * WIDTH);
    b3.intoArray(sums, 3 * WIDTH + LANES);
    c3.intoArray(sums, 3 * WIDTH + 2 * LANES);
    d3.intoArray(sums, 3 * WIDTH + 3 * LANES);
    a4.intoArray(sums, 4 * WIDTH);
    b4.intoArray(sums, 4 * WIDTH + LANES);
    c4.intoArray(sums, 4 * WIDTH + 2 * LANES);
    d4.intoArray(sums, 4 * WIDTH + 3 * LANES);
    a5.intoArray(sums, 5 * WIDTH);
    b5.intoArray(sums, 5 * WIDTH + LANES);
    c5.intoArray(sums, 5 * WIDTH + 2 * LANES);
    d5.intoArray(sums, 5 * WIDTH + 3 * LANES);
  }
}
