package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Matrix.Block;
import jdk.incubator.vector.FloatVector;

/**
 * The part of a right factor with which {@link SparseRows} are multiplied next. It is packed just
 * before, and stays in the processor's first cache. For one thread.
 */
final class SparsePanel {
  /** The columns that it has room for. */
  static final int WIDTH = 4 * LANES;

  /** The rows that it has room for. */
  static final int DEPTH = 128;

  private static final float[] ZEROS = new float[WIDTH];

  private final float[] numbers = new float[DEPTH * WIDTH];

  /** Takes a block of at most the panel's size. */
  float[] pack(Block source, int rows, int columns) {
    for (int row = 0; row < rows; row++) {
      System.arraycopy(source.row(row), source.column(), numbers, row * WIDTH, columns);
    }
    return numbers;
  }

  /** Takes the transpose of a block. */
  float[] packTransposed(Block source, int rows, int columns) {
    for (int row = 0; row < rows; row += 4) {
      packColumns(source, row, rows - 1, columns);
    }
    return numbers;
  }

  private void packColumns(Block source, int row, int last, int length) {
    float[] row0 = source.row(row);
    float[] row1 = source.row(Math.min(last, row + 1));
    float[] row2 = source.row(Math.min(last, row + 2));
    float[] row3 = source.row(Math.min(last, row + 3));
    int start = source.column();
    float[] panel = numbers;
    for (int i = 0; i < length; i++) {
      panel[i * WIDTH + row] = row0[start + i];
      panel[i * WIDTH + row + 1] = row1[start + i];
      panel[i * WIDTH + row + 2] = row2[start + i];
      panel[i * WIDTH + row + 3] = row3[start + i];
    }
  }

  /**
   * The innermost loop: adds up multiples of a panel's rows.
   *
   * @param places where each of these rows begins, counted from the origin
   * @param add whether to add to the result instead of replacing it
   */
  static void addRows(
      float[] factors,
      int[] places,
      int from,
      int to,
      float[] panel,
      int origin,
      float[] result,
      int column,
      boolean add) {
    float[] sums = add ? result : ZEROS;
    int start = add ? column : 0;
    FloatVector a = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    for (int i = from; i < to; i++) {
      int at = origin + places[i];
      FloatVector x = FloatVector.broadcast(FLOATS, factors[i]);
      a = x.fma(FloatVector.fromArray(FLOATS, panel, at), a);
      b = x.fma(FloatVector.fromArray(FLOATS, panel, at + LANES), b);
      c = x.fma(FloatVector.fromArray(FLOATS, panel, at + 2 * LANES), c);
      d = x.fma(FloatVector.fromArray(FLOATS, panel, at + 3 * LANES), d);
    }
    a.intoArray(result, column);
    b.intoArray(result, column + LANES);
    c.intoArray(result, column + 2 * LANES);
    d.intoArray(result, column + 3 * LANES);
  }
}
