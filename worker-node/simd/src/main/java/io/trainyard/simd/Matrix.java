package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.INDEX;

import io.trainyard.simd.tile.GemmTile;
import io.trainyard.simd.tile.LeftOperand;
import java.util.Arrays;

/**
 * Rows of numbers that grow on demand. Each row is an array of its own, for which the JVM omits
 * more bounds checks. Rows and columns are padded to whole {@link GemmTile}s; the padding may hold
 * any numbers and never reaches a result. Not thread-safe.
 */
public final class Matrix {
  private static final int PADDING = Math.max(32, GemmTile.NARROW);
  private static final int TRANSPOSED_AT_ONCE = 8;

  private float[][] rows = new float[0][];
  private float[] spareRow = {};
  private int width;

  /** Makes room for this size. The numbers are lost if the matrix must grow. */
  public Matrix reserve(int height, int columns) {
    if (height > rows.length || columns > width) {
      width = Math.max(width, roundUp(columns, PADDING));
      rows = new float[Math.max(rows.length, roundUp(height, GemmTile.HEIGHT))][width];
      spareRow = new float[width];
    }
    return this;
  }

  /** Makes room for this size, and sets its numbers to zero. */
  public Matrix clear(int height, int columns) {
    reserve(height, columns);
    for (int row = 0; row < height; row++) {
      Arrays.fill(rows[row], 0, roundUp(columns, PADDING), 0);
    }
    return this;
  }

  /** The live arrays, until the matrix grows. */
  public float[][] rows() {
    return rows;
  }

  public float[] row(int row) {
    return rows[row];
  }

  /** A matrix that shares these rows. Its padding is a spare row that any thread may overwrite. */
  public Matrix select(int[] indices) {
    Matrix view = new Matrix();
    view.width = width;
    view.spareRow = spareRow;
    view.rows = new float[roundUp(indices.length, GemmTile.HEIGHT)][];
    for (int row = 0; row < view.rows.length; row++) {
      view.rows[row] = row < indices.length ? rows[indices[row]] : spareRow;
    }
    return view;
  }

  /** The part from this row and column on. */
  public Block from(int row, int column) {
    return new Block(this, row, column);
  }

  public Block whole() {
    return from(0, 0);
  }

  /** Becomes the transpose of a block of this size. */
  Matrix transpose(Block source, int height, int columns) {
    reserve(columns, height).whole().putTransposed(source, height, columns);
    return this;
  }

  /** Beyond the last row, it repeats that one into the padding. */
  private static void transposeEightRows(Block source, int first, int last, int length, Block to) {
    float[] row0 = source.row(first);
    float[] row1 = source.row(Math.min(last, first + 1));
    float[] row2 = source.row(Math.min(last, first + 2));
    float[] row3 = source.row(Math.min(last, first + 3));
    float[] row4 = source.row(Math.min(last, first + 4));
    float[] row5 = source.row(Math.min(last, first + 5));
    float[] row6 = source.row(Math.min(last, first + 6));
    float[] row7 = source.row(Math.min(last, first + 7));
    int from = source.column() & INDEX;
    float[][] rows = to.matrix.rows;
    int at = (to.column + first) & INDEX;
    for (int i = 0; i < length; i++) {
      float[] destination = rows[to.firstRow + i];
      destination[at] = row0[from + i];
      destination[at + 1] = row1[from + i];
      destination[at + 2] = row2[from + i];
      destination[at + 3] = row3[from + i];
      destination[at + 4] = row4[from + i];
      destination[at + 5] = row5[from + i];
      destination[at + 6] = row6[from + i];
      destination[at + 7] = row7[from + i];
    }
  }

  public static int roundUp(int number, int multiple) {
    return (number + multiple - 1) / multiple * multiple;
  }

  /** The upper left corner of a part of a matrix. */
  public record Block(Matrix matrix, int firstRow, int column) implements LeftOperand {
    @Override
    public void pack(int first, int rows, int firstColumn, int columns, float[] packed) {
      for (int row = 0; row < rows; row++) {
        System.arraycopy(
            matrix.rows[firstRow + first + row],
            column + firstColumn,
            packed,
            row * GemmTile.DEPTH,
            columns);
      }
    }

    float[] row(int row) {
      return matrix.rows[firstRow + row];
    }

    /** Takes the transpose of a block of this size. It writes eight columns at a time. */
    void putTransposed(Block source, int height, int columns) {
      for (int row = 0; row < height; row += TRANSPOSED_AT_ONCE) {
        transposeEightRows(source, row, height - 1, columns, this);
      }
    }
  }
}
