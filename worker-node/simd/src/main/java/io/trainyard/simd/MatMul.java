package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.tile.GemmTile.WIDTH;

import io.trainyard.simd.Matrix.Block;
import io.trainyard.simd.tile.GemmTile;
import io.trainyard.simd.tile.LeftOperand;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;

/**
 * Matrix multiplication (GEMM): {@code result = left right}, or {@code result += left right}.
 *
 * <pre>
 * left (rows, depth)   right (depth, width)   result (rows, width)
 * </pre>
 *
 * <p>BLAS calls rows, width and depth M, N and K. Call {@link #pack} or {@link #packTransposed}
 * with the right operand, and then {@link #multiply} with any number of left operands, also from
 * several threads. Packing copies the operand into <em>panels</em> of shape (panelDepth, {@link
 * GemmTile#WIDTH}), which stay in the processor's cache.
 *
 * <p>OpenBLAS is no faster. It also needs native copies of its operands, and packs the weights
 * again for each step of an LSTM.
 */
public final class MatMul {

  /** The right operand, with the shape (panelsDown, panelsAcross, panelDepth, WIDTH). */
  private final AlignedFloats packedRight = new AlignedFloats();

  private int depth;
  private int width;
  private int panelDepth;
  private int panelsAcross;

  /** Uses a block of shape (rows, columns) as the right operand. */
  public void pack(Block source, int rows, int columns, Splitter splitter) {
    reserve(rows, columns);
    splitter.forEachRow(rows, 2L * columns, row -> packRow(source.row(row), source.column(), row));
  }

  private void packRow(float[] source, int from, int row) {
    int to =
        packedRight.origin
            + (row / panelDepth * panelsAcross * panelDepth + row % panelDepth) * WIDTH;
    // Copying to the end of a tile keeps an earlier operand out of the result's padding.
    int end = (width + GemmTile.NARROW - 1) & -GemmTile.NARROW;
    for (int column = 0; column < end; column += LANES) {
      FloatVector.fromArray(FLOATS, source, from + column)
          .intoArray(
              packedRight.array, to + (column & -WIDTH) * panelDepth + (column & (WIDTH - 1)));
    }
  }

  /** Uses the transpose of a block of shape (rows, columns) as the right operand. */
  public void packTransposed(Block source, int rows, int columns, Splitter splitter) {
    reserve(columns, rows);
    int used = ((columns - 1) / panelDepth + 1) * panelsAcross;
    splitter.forEachRow(used, 4L * panelDepth * WIDTH, panel -> packPanel(source, panel));
  }

  private void packPanel(Block source, int panel) {
    int first = panel % panelsAcross * WIDTH;
    int from = panel / panelsAcross * panelDepth;
    Block part = source.matrix().from(source.firstRow() + first, source.column() + from);
    Transposed.write(
        part,
        Math.min(WIDTH, width - first),
        Math.min(panelDepth, depth - from),
        packedRight.array,
        start(panel),
        WIDTH);
  }

  private void reserve(int rows, int columns) {
    int panelsDown = (rows - 1) / GemmTile.DEPTH + 1;
    depth = rows;
    width = columns;
    panelDepth = Matrix.roundUp((rows - 1) / panelsDown + 1, 2);
    panelsAcross = (columns - 1) / WIDTH + 1;
    packedRight.reserve(panelsDown * panelsAcross * panelDepth * WIDTH);
    // Narrow tiles take two rows at a time, so an odd last one is followed by zeros.
    for (int i = 0; rows % 2 == 1 && i < panelsAcross; i++) {
      int at = start(rows / panelDepth * panelsAcross + i) + rows % panelDepth * WIDTH;
      Arrays.fill(packedRight.array, at, at + WIDTH, 0);
    }
  }

  private int start(int panel) {
    return packedRight.origin + panel * panelDepth * WIDTH;
  }

  /**
   * Multiplies a left operand with the packed one. Whole tiles are written, so a result that ends
   * within a tile must end at the edge of its matrix.
   *
   * @param rows the number of rows of the left operand and of the result
   * @param accumulate whether to add the product to the result instead of replacing it
   */
  public void multiply(LeftOperand left, int rows, Block result, boolean accumulate) {
    GemmTile tile =
        new GemmTile(Workspace.current().packedLeft, packedRight.array, result.matrix().rows());
    for (int row = 0; row < rows; row += GemmTile.ROWS) {
      int count = Math.min(GemmTile.ROWS, rows - row);
      int firstRow = result.firstRow() + row;
      for (int from = 0; from < depth; from += panelDepth) {
        tile.packLeft(left, row, count, from, Math.min(panelDepth, depth - from));
        tile.setAccumulate(accumulate || from > 0);
        for (int i = 0; i < panelsAcross; i++) {
          int panel = start(from / panelDepth * panelsAcross + i);
          tile.multiply(panel, firstRow, count, result.column() + i * WIDTH, width - i * WIDTH);
        }
      }
    }
  }
}
