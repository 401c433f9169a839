package io.trainyard.simd;

import static io.trainyard.simd.Tile.WIDTH;
import static io.trainyard.simd.Tile.ZEROS;
import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;

/**
 * The innermost loop for a {@link Tile} that is two vectors wide. Its sums and factors fill 14 of
 * the 16 registers of AVX2.
 */
final class NarrowTileProduct {
  private NarrowTileProduct() {}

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
    sums = tile.adds ? result1 : ZEROS;
    FloatVector a1 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b1 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    sums = tile.adds ? result2 : ZEROS;
    FloatVector a2 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b2 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    sums = tile.adds ? result3 : ZEROS;
    FloatVector a3 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b3 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    // Two steps at a time, because counting them takes as many instructions as the products of one.
    int even = depth - depth % 2;
    for (int i = 0; i < even; i += 2) {
      int at = i * WIDTH;
      FloatVector a = FloatVector.fromArray(FLOATS, panel, at);
      FloatVector b = FloatVector.fromArray(FLOATS, panel, at + LANES);
      FloatVector x = FloatVector.broadcast(FLOATS, left0[from + i]);
      a0 = x.fma(a, a0);
      b0 = x.fma(b, b0);
      x = FloatVector.broadcast(FLOATS, left1[from + i]);
      a1 = x.fma(a, a1);
      b1 = x.fma(b, b1);
      x = FloatVector.broadcast(FLOATS, left2[from + i]);
      a2 = x.fma(a, a2);
      b2 = x.fma(b, b2);
      x = FloatVector.broadcast(FLOATS, left3[from + i]);
      a3 = x.fma(a, a3);
      b3 = x.fma(b, b3);
      a = FloatVector.fromArray(FLOATS, panel, at + WIDTH);
      b = FloatVector.fromArray(FLOATS, panel, at + WIDTH + LANES);
      x = FloatVector.broadcast(FLOATS, left0[from + i + 1]);
      a0 = x.fma(a, a0);
      b0 = x.fma(b, b0);
      x = FloatVector.broadcast(FLOATS, left1[from + i + 1]);
      a1 = x.fma(a, a1);
      b1 = x.fma(b, b1);
      x = FloatVector.broadcast(FLOATS, left2[from + i + 1]);
      a2 = x.fma(a, a2);
      b2 = x.fma(b, b2);
      x = FloatVector.broadcast(FLOATS, left3[from + i + 1]);
      a3 = x.fma(a, a3);
      b3 = x.fma(b, b3);
    }
    for (int i = even; i < depth; i++) {
      int at = i * WIDTH;
      FloatVector a = FloatVector.fromArray(FLOATS, panel, at);
      FloatVector b = FloatVector.fromArray(FLOATS, panel, at + LANES);
      FloatVector x = FloatVector.broadcast(FLOATS, left0[from + i]);
      a0 = x.fma(a, a0);
      b0 = x.fma(b, b0);
      x = FloatVector.broadcast(FLOATS, left1[from + i]);
      a1 = x.fma(a, a1);
      b1 = x.fma(b, b1);
      x = FloatVector.broadcast(FLOATS, left2[from + i]);
      a2 = x.fma(a, a2);
      b2 = x.fma(b, b2);
      x = FloatVector.broadcast(FLOATS, left3[from + i]);
      a3 = x.fma(a, a3);
      b3 = x.fma(b, b3);
    }
    a0.intoArray(result0, column);
    b0.intoArray(result0, column + LANES);
    a1.intoArray(result1, column);
    b1.intoArray(result1, column + LANES);
    a2.intoArray(result2, column);
    b2.intoArray(result2, column + LANES);
    a3.intoArray(result3, column);
    b3.intoArray(result3, column + LANES);
  }
}
