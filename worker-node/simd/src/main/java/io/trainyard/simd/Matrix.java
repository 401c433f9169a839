package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.INDEX_MASK;

import io.trainyard.simd.tile.GemmTile;
import io.trainyard.simd.tile.LeftOperand;
import java.util.Arrays;

/**
 * A matrix of floats that grows on demand. Each row is an array of its own, which lets the JVM omit
 * more bounds checks. Rows and columns are padded to whole {@link GemmTile}s; the padding may hold
 * any values and never reaches a result. Not thread-safe.
 */
public final class Matrix {
  private static final int PADDING = Math.max(32, GemmTile.NARROW);
  private static final int TRANSPOSED_AT_ONCE = 8;

  private float[][] rows = new float[0][];
  private float[] spareRow = {};
  private int width;

  /** Makes room for this shape. The content is lost if the matrix must grow. */
  public Matrix reserve(int height, int columns) {
    if (height > rows.length || columns > width) {
      width = Math.max(width, roundUp(columns, PADDING));
      rows = new float[Math.max(rows.length, roundUp(height, GemmTile.HEIGHT))][width];
      spareRow = new float[width];
    }
    return this;
  }

  /** Makes room for this shape, and fills it with zeros. */
  public Matrix clear(int height, int columns) {
    reserve(height, columns);
    for (int row = 0; row < height; row++) {
      Arrays.fill(rows[row], 0, roundUp(columns, PADDING), 0);
    }
    return this;
  }

  /** Returns the rows without copying them. They are valid until the matrix grows. */
  public float[][] rows() {
    return rows;
  }

  public float[] row(int row) {
    return rows[row];
  }

  /** Returns a view of these rows. Its padding is a spare row that any thread may overwrite. */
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

  /** Returns the block that begins at this row and column. */
  public Block from(int row, int column) {
    return new Block(this, row, column);
  }

  public Block whole() {
    return from(0, 0);
  }

  /** Replaces the content with the transpose of a block of shape (height, columns). */
  public Matrix transpose(Block source, int height, int columns) {
    reserve(columns, height).whole().putTransposed(source, height, columns);
    return this;
  }

  /** Writes eight rows as columns. If there are fewer, it repeats the last into the padding. */
  private static void transposeEightRows(Block source, int first, int last, int length, Block to) {
    float[] row0 = source.row(first);
    float[] row1 = source.row(Math.min(last, first + 1));
    float[] row2 = source.row(Math.min(last, first + 2));
    float[] row3 = source.row(Math.min(last, first + 3));
    float[] row4 = source.row(Math.min(last, first + 4));
    float[] row5 = source.row(Math.min(last, first + 5));
    float[] row6 = source.row(Math.min(last, first + 6));
    float[] row7 = source.row(Math.min(last, first + 7));
    int from = source.column() & INDEX_MASK;
    float[][] rows = to.matrix.rows;
    int at = (to.column + first) & INDEX_MASK;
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

  /** A view of a matrix from a row and a column on. Its users know its shape. */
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

    /** Writes the transpose of a block of shape (height, columns) into this block. */
    void putTransposed(Block source, int height, int columns) {
      for (int row = 0; row < height; row += TRANSPOSED_AT_ONCE) {
        transposeEightRows(source, row, height - 1, columns, this);
      }
    }
  }
}
