package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.INDEX_MASK;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Matrix.Block;
import jdk.incubator.vector.FloatVector;

/**
 * A block of shape (DEPTH, WIDTH) of the right operand of a {@link SparseMatMul}, and the kernel
 * that multiplies with it. It is packed just before its use, and stays in the L1 cache. Not
 * thread-safe.
 */
final class SparsePanel {
  /** Eight accumulators keep a core busy, but with AVX-512 such a panel would exceed the cache. */
  private static final boolean EIGHT_VECTORS = LANES <= 8;

  static final int WIDTH = (EIGHT_VECTORS ? 8 : 4) * LANES;

  static final int DEPTH = 128;

  private static final float[] ZEROS = new float[WIDTH];

  private final AlignedFloats panel = new AlignedFloats();

  /** Copies rows that are contiguous already. That is faster than fetching them out of order. */
  AlignedFloats copy(float[] source, int from, int rows) {
    return panel.copy(source, from, rows * WIDTH);
  }

  /** Copies a block of at most the panel's shape. */
  AlignedFloats pack(Block source, int rows, int columns) {
    panel.reserve(DEPTH * WIDTH);
    for (int row = 0; row < rows; row++) {
      System.arraycopy(
          source.row(row), source.column(), panel.array, panel.origin + row * WIDTH, columns);
    }
    return panel;
  }

  /** Copies the transpose of a block. */
  AlignedFloats packTransposed(Block source, int rows, int columns) {
    panel.reserve(DEPTH * WIDTH);
    Transposed.write(source, rows, columns, panel.array, panel.origin, WIDTH);
    return panel;
  }

  /**
   * Computes one row of the result: the sum of {@code factors[i]} times the row of the panel at
   * {@code rowOffsets[i]}, for i from {@code from} to {@code to}.
   *
   * @param rowOffsets where each row begins, counted from the panel's origin
   * @param accumulate whether to add to the result instead of replacing it
   */
  static void addRows(
      float[] factors,
      int[] rowOffsets,
      int from,
      int to,
      AlignedFloats rows,
      float[] result,
      int firstColumn,
      boolean accumulate) {
    int column = firstColumn & INDEX_MASK;
    float[] array = rows.array;
    float[] sums = accumulate ? result : ZEROS;
    int start = accumulate ? column : 0;
    FloatVector a = FloatVector.fromArray(FLOATS, sums, start);
    FloatVector b = FloatVector.fromArray(FLOATS, sums, start + LANES);
    FloatVector c = FloatVector.fromArray(FLOATS, sums, start + 2 * LANES);
    FloatVector d = FloatVector.fromArray(FLOATS, sums, start + 3 * LANES);
    FloatVector e = EIGHT_VECTORS ? FloatVector.fromArray(FLOATS, sums, start + 4 * LANES) : a;
    FloatVector f = EIGHT_VECTORS ? FloatVector.fromArray(FLOATS, sums, start + 5 * LANES) : a;
    FloatVector g = EIGHT_VECTORS ? FloatVector.fromArray(FLOATS, sums, start + 6 * LANES) : a;
    FloatVector h = EIGHT_VECTORS ? FloatVector.fromArray(FLOATS, sums, start + 7 * LANES) : a;
    for (int i = from; i < to; i++) {
      int at = (rows.origin + rowOffsets[i]) & INDEX_MASK;
      FloatVector x = FloatVector.broadcast(FLOATS, factors[i]);
      a = x.fma(FloatVector.fromArray(FLOATS, array, at), a);
      b = x.fma(FloatVector.fromArray(FLOATS, array, at + LANES), b);
      c = x.fma(FloatVector.fromArray(FLOATS, array, at + 2 * LANES), c);
      d = x.fma(FloatVector.fromArray(FLOATS, array, at + 3 * LANES), d);
      if (EIGHT_VECTORS) {
        e = x.fma(FloatVector.fromArray(FLOATS, array, at + 4 * LANES), e);
        f = x.fma(FloatVector.fromArray(FLOATS, array, at + 5 * LANES), f);
        g = x.fma(FloatVector.fromArray(FLOATS, array, at + 6 * LANES), g);
        h = x.fma(FloatVector.fromArray(FLOATS, array, at + 7 * LANES), h);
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
