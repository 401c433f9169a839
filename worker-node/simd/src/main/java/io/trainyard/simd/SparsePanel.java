package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.INDEX;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Matrix.Block;
import jdk.incubator.vector.FloatVector;

/**
 * The part of a right factor with which {@link SparseMatMul} are multiplied next. It is packed just
 * before, and stays in the processor's first cache. For one thread.
 */
final class SparsePanel {
  /**
   * Eight sums keep a core busy, but a panel of eight vectors of AVX-512 would exceed the cache.
   */
  private static final boolean EIGHT_VECTORS = LANES <= 8;

  /** The columns that it has room for. */
  static final int WIDTH = (EIGHT_VECTORS ? 8 : 4) * LANES;

  /** The rows that it has room for. */
  static final int DEPTH = 128;

  private static final float[] ZEROS = new float[WIDTH];

  private final AlignedFloats numbers = new AlignedFloats();

  /** Takes rows that follow each other. Copying them is faster than fetching them out of order. */
  AlignedFloats copy(float[] source, int from, int rows) {
    return numbers.copy(source, from, rows * WIDTH);
  }

  /** Takes a block of at most the panel's size. */
  AlignedFloats pack(Block source, int rows, int columns) {
    numbers.reserve(DEPTH * WIDTH);
    for (int row = 0; row < rows; row++) {
      System.arraycopy(
          source.row(row), source.column(), numbers.array, numbers.origin + row * WIDTH, columns);
    }
    return numbers;
  }

  /** Takes the transpose of a block. */
  AlignedFloats packTransposed(Block source, int rows, int columns) {
    numbers.reserve(DEPTH * WIDTH);
    Transposed.write(source, rows, columns, numbers.array, numbers.origin, WIDTH);
    return numbers;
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
      AlignedFloats rows,
      float[] result,
      int firstColumn,
      boolean add) {
    int column = firstColumn & INDEX;
    float[] panel = rows.array;
    float[] sums = add ? result : ZEROS;
    int start = add ? column : 0;
    FloatVector a = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    FloatVector e = EIGHT_VECTORS ? FloatVector.fromArray(FLOATS, sums, start + 4 * LANES) : a;
    FloatVector f = EIGHT_VECTORS ? FloatVector.fromArray(FLOATS, sums, start + 5 * LANES) : a;
    FloatVector g = EIGHT_VECTORS ? FloatVector.fromArray(FLOATS, sums, start + 6 * LANES) : a;
    FloatVector h = EIGHT_VECTORS ? FloatVector.fromArray(FLOATS, sums, start + 7 * LANES) : a;
    for (int i = from; i < to; i++) {
      int at = (rows.origin + places[i]) & INDEX;
      FloatVector x = FloatVector.broadcast(FLOATS, factors[i]);
      a = x.fma(FloatVector.fromArray(FLOATS, panel, at), a);
      b = x.fma(FloatVector.fromArray(FLOATS, panel, at + LANES), b);
      c = x.fma(FloatVector.fromArray(FLOATS, panel, at + 2 * LANES), c);
      d = x.fma(FloatVector.fromArray(FLOATS, panel, at + 3 * LANES), d);
      if (EIGHT_VECTORS) {
        e = x.fma(FloatVector.fromArray(FLOATS, panel, at + 4 * LANES), e);
        f = x.fma(FloatVector.fromArray(FLOATS, panel, at + 5 * LANES), f);
        g = x.fma(FloatVector.fromArray(FLOATS, panel, at + 6 * LANES), g);
        h = x.fma(FloatVector.fromArray(FLOATS, panel, at + 7 * LANES), h);
      }
    }
    a.intoArray(result, column);
    b.intoArray(result, column + LANES);
    c.intoArray(result, column + 2 * LANES);
    d.intoArray(result, column + 3 * LANES);
    if (EIGHT_VECTORS) {
      e.intoArray(result, column + 4 * LANES);
      f.intoArray(result, column + 5 * LANES);
      g.intoArray(result, column + 6 * LANES);
      h.intoArray(result, column + 7 * LANES);
    }
  }
}
