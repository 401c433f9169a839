package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;

/**
 * The part of a matrix product that is computed in registers. Its sums fill 12 of the 16 that AVX2
 * has. Larger tiles are no faster with AVX-512: Java 17 then moves sums to memory. Not thread-safe.
 */
final class Tile {
  static final int WIDTH = 2 * LANES;
  static final int HEIGHT = 6;

  private final float[] sums = new float[HEIGHT * WIDTH];

  /** Multiplies rows of the left factor, from a column on, with a panel of the right one. */
  void compute(float[][] left, int row, int from, float[] panel, int depth) {
    float[] left0 = left[row];
    float[] left1 = left[row + 1];
    float[] left2 = left[row + 2];
    float[] left3 = left[row + 3];
    float[] left4 = left[row + 4];
    float[] left5 = left[row + 5];
    FloatVector a0 = FloatVector.zero(FLOATS);
    FloatVector b0 = a0;
    FloatVector a1 = a0;
    FloatVector b1 = a0;
    FloatVector a2 = a0;
    FloatVector b2 = a0;
    FloatVector a3 = a0;
    FloatVector b3 = a0;
    FloatVector a4 = a0;
    FloatVector b4 = a0;
    FloatVector a5 = a0;
    FloatVector b5 = a0;
    for (int i = 0; i < depth; i++) {
      FloatVector a = FloatVector.fromArray(FLOATS, panel, i * WIDTH);
      FloatVector b = FloatVector.fromArray(FLOATS, panel, i * WIDTH + LANES);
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
      x = FloatVector.broadcast(FLOATS, left4[from + i]);
      a4 = x.fma(a, a4);
      b4 = x.fma(b, b4);
      x = FloatVector.broadcast(FLOATS, left5[from + i]);
      a5 = x.fma(a, a5);
      b5 = x.fma(b, b5);
    }
    a0.intoArray(sums, 0);
    b0.intoArray(sums, LANES);
    a1.intoArray(sums, 2 * LANES);
    b1.intoArray(sums, 3 * LANES);
    a2.intoArray(sums, 4 * LANES);
    b2.intoArray(sums, 5 * LANES);
    a3.intoArray(sums, 6 * LANES);
    b3.intoArray(sums, 7 * LANES);
    a4.intoArray(sums, 8 * LANES);
    b4.intoArray(sums, 9 * LANES);
    a5.intoArray(sums, 10 * LANES);
    b5.intoArray(sums, 11 * LANES);
  }

  void copyTo(float[][] target, int firstRow, int column) {
    for (int i = 0; i < HEIGHT; i++) {
      float[] row = target[firstRow + i];
      FloatVector.fromArray(FLOATS, sums, i * WIDTH).intoArray(row, column);
      FloatVector.fromArray(FLOATS, sums, i * WIDTH + LANES).intoArray(row, column + LANES);
    }
  }

  void addTo(float[][] target, int firstRow, int column) {
    for (int i = 0; i < HEIGHT; i++) {
      float[] row = target[firstRow + i];
      FloatVector a = FloatVector.fromArray(FLOATS, sums, i * WIDTH);
      FloatVector b = FloatVector.fromArray(FLOATS, sums, i * WIDTH + LANES);
      a.add(FloatVector.fromArray(FLOATS, row, column)).intoArray(row, column);
      b.add(FloatVector.fromArray(FLOATS, row, column + LANES)).intoArray(row, column + LANES);
    }
  }
}
