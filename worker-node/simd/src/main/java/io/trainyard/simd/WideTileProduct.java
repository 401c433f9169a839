package io.trainyard.simd;

import static io.trainyard.simd.Tile.WIDTH;
import static io.trainyard.simd.Tile.ZEROS;
import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;

/**
 * The innermost loop for a {@link Tile} that is four vectors wide. Its sums and factors fill 24 of
 * the 32 registers of AVX-512 or NEON.
 */
final class WideTileProduct {
  private WideTileProduct() {}

  static void compute(Tile tile, int row, float[] panel, int depth) {
    int from = tile.leftColumn;
    int column = tile.resultColumn;
    int start = tile.adds ? column : 0;
    float[] left0 = tile.left[tile.leftRow + row];
    float[] left1 = tile.left[tile.leftRow + row + 1];
    float[] left2 = tile.left[tile.leftRow + row + 2];
    float[] left3 = tile.left[tile.leftRow + row + 3];
    float[] result0 = tile.result[tile.resultRow + row];
    float[] result1 = tile.result[tile.resultRow + row + 1];
    float[] result2 = tile.result[tile.resultRow + row + 2];
    float[] result3 = tile.result[tile.resultRow + row + 3];
    float[] sums = tile.adds ? result0 : ZEROS;
    FloatVector a0 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b0 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c0 = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d0 = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    sums = tile.adds ? result1 : ZEROS;
    FloatVector a1 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b1 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c1 = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d1 = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    sums = tile.adds ? result2 : ZEROS;
    FloatVector a2 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b2 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c2 = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d2 = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    sums = tile.adds ? result3 : ZEROS;
    FloatVector a3 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b3 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c3 = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d3 = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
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
    }
    a0.intoArray(result0, column);
    b0.intoArray(result0, column + LANES);
    c0.intoArray(result0, column + 2 * LANES);
    d0.intoArray(result0, column + 3 * LANES);
    a1.intoArray(result1, column);
    b1.intoArray(result1, column + LANES);
    c1.intoArray(result1, column + 2 * LANES);
    d1.intoArray(result1, column + 3 * LANES);
    a2.intoArray(result2, column);
    b2.intoArray(result2, column + LANES);
    c2.intoArray(result2, column + 2 * LANES);
    d2.intoArray(result2, column + 3 * LANES);
    a3.intoArray(result3, column);
    b3.intoArray(result3, column + LANES);
    c3.intoArray(result3, column + 2 * LANES);
    d3.intoArray(result3, column + 3 * LANES);
  }
}
