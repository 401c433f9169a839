package io.trainyard.simd.tile;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.INDEX_MASK;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.tile.GemmTile.DEPTH;
import static io.trainyard.simd.tile.GemmTile.WIDTH;

import jdk.incubator.vector.FloatVector;

/**
 * The kernel for a {@link GemmTile} of 6 rows and 4 vectors. It fits into 32 registers only where
 * the compiler loads the left value of each row just in time, as it does for x86.
 */
final class TallTileProduct {
  private TallTileProduct() {}

  static void compute(GemmTile tile, int row) {
    float[] panel = tile.packedRight;
    int at = tile.panelStart & INDEX_MASK;
    int depth = tile.depth & GemmTile.DEPTH_MASK;
    float[] left = tile.left;
    int from = (row * DEPTH) & INDEX_MASK;
    int column = tile.resultColumn & INDEX_MASK;
    float[] result0 = tile.result[tile.resultRow + row];
    float[] result1 = tile.result[tile.resultRow + row + 1];
    float[] result2 = tile.result[tile.resultRow + row + 2];
    float[] result3 = tile.result[tile.resultRow + row + 3];
    float[] result4 = tile.result[tile.resultRow + row + 4];
    float[] result5 = tile.result[tile.resultRow + row + 5];
    int start = tile.resultColumn & tile.accumulateMask & INDEX_MASK;
    int startRow = (tile.resultRow + row) & tile.accumulateMask;
    float[] sums = tile.addends[startRow];
    FloatVector a0 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b0 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c0 = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d0 = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    sums = tile.addends[startRow + 1];
    FloatVector a1 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b1 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c1 = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d1 = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    sums = tile.addends[startRow + 2];
    FloatVector a2 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b2 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c2 = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d2 = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    sums = tile.addends[startRow + 3];
    FloatVector a3 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b3 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c3 = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d3 = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    sums = tile.addends[startRow + 4];
    FloatVector a4 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b4 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c4 = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d4 = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    sums = tile.addends[startRow + 5];
    FloatVector a5 = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b5 = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c5 = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d5 = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    for (int i = 0; i < depth; i++, at = (at + WIDTH) & INDEX_MASK) {
      FloatVector a = FloatVector.fromArray(FLOATS, panel, at);
      FloatVector b = FloatVector.fromArray(FLOATS, panel, at + LANES);
      FloatVector c = FloatVector.fromArray(FLOATS, panel, at + 2 * LANES);
      FloatVector d = FloatVector.fromArray(FLOATS, panel, at + 3 * LANES);
      FloatVector x = FloatVector.broadcast(FLOATS, left[from + i]);
      a0 = x.fma(a, a0);
      b0 = x.fma(b, b0);
      c0 = x.fma(c, c0);
      d0 = x.fma(d, d0);
      x = FloatVector.broadcast(FLOATS, left[from + i + DEPTH]);
      a1 = x.fma(a, a1);
      b1 = x.fma(b, b1);
      c1 = x.fma(c, c1);
      d1 = x.fma(d, d1);
      x = FloatVector.broadcast(FLOATS, left[from + i + 2 * DEPTH]);
      a2 = x.fma(a, a2);
      b2 = x.fma(b, b2);
      c2 = x.fma(c, c2);
      d2 = x.fma(d, d2);
      x = FloatVector.broadcast(FLOATS, left[from + i + 3 * DEPTH]);
      a3 = x.fma(a, a3);
      b3 = x.fma(b, b3);
      c3 = x.fma(c, c3);
      d3 = x.fma(d, d3);
      x = FloatVector.broadcast(FLOATS, left[from + i + 4 * DEPTH]);
      a4 = x.fma(a, a4);
      b4 = x.fma(b, b4);
      c4 = x.fma(c, c4);
      d4 = x.fma(d, d4);
      x = FloatVector.broadcast(FLOATS, left[from + i + 5 * DEPTH]);
      a5 = x.fma(a, a5);
      b5 = x.fma(b, b5);
      c5 = x.fma(c, c5);
      d5 = x.fma(d, d5);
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
    a4.intoArray(result4, column);
    b4.intoArray(result4, column + LANES);
    c4.intoArray(result4, column + 2 * LANES);
    d4.intoArray(result4, column + 3 * LANES);
    a5.intoArray(result5, column);
    b5.intoArray(result5, column + LANES);
    c5.intoArray(result5, column + 2 * LANES);
    d5.intoArray(result5, column + 3 * LANES);
  }
}
