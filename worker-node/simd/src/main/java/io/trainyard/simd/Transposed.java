package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.INDEX_MASK;

import io.trainyard.simd.tile.GemmTile;
import io.trainyard.simd.tile.LeftOperand;

/** The transpose of a block, as the left operand of a {@link MatMul}. */
public record Transposed(Matrix.Block block) implements LeftOperand {
  @Override
  public void pack(int firstRow, int rows, int firstColumn, int columns, float[] packed) {
    Matrix.Block part =
        block.matrix().from(block.firstRow() + firstColumn, block.column() + firstRow);
    write(part, columns, rows, packed, 0, GemmTile.DEPTH);
  }

  /**
   * Writes the transpose of a block of shape (rows, columns) into an array, four rows at a time. If
   * there are fewer, it repeats the last into the padding.
   *
   * @param stride the distance between two rows in the array
   */
  static void write(Matrix.Block source, int rows, int columns, float[] array, int to, int stride) {
    for (int row = 0; row < rows; row += 4) {
      writeFourRows(source, row, rows - 1, columns, array, to + row, stride);
    }
  }

  private static void writeFourRows(
      Matrix.Block source, int row, int last, int length, float[] array, int to, int stride) {
    float[] row0 = source.row(row);
    float[] row1 = source.row(Math.min(last, row + 1));
    float[] row2 = source.row(Math.min(last, row + 2));
    float[] row3 = source.row(Math.min(last, row + 3));
    int from = source.column();
    for (int i = from, at = to & INDEX_MASK;
        i < from + length;
        i++, at = (at + stride) & INDEX_MASK) {
      array[at] = row0[i];
      array[at + 1] = row1[i];
      array[at + 2] = row2[i];
      array[at + 3] = row3[i];
    }
  }
}
