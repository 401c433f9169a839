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
 * The right factor of matrix products, packed into panels that are as wide as a {@link GemmTile}
 * and stay in the processor's cache. Once it is packed, several threads may multiply with it.
 *
 * <p>OpenBLAS is no faster. It also needs native copies of its factors, and packs the weights again
 * for each step of an LSTM.
 */
public final class MatMul {

  /** The panels by row, then by column. */
  private final AlignedFloats panels = new AlignedFloats();

  private int height;
  private int width;
  private int depth;
  private int across;

  /** Takes a block of this size as the factor. */
  public void pack(Block source, int rows, int columns, Splitter splitter) {
    reserve(rows, columns);
    splitter.forEachRow(rows, 2L * columns, row -> packRow(source.row(row), source.column(), row));
  }

  private void packRow(float[] source, int from, int row) {
    int to = panels.origin + (row / depth * across * depth + row % depth) * WIDTH;
    // Up to the end of a tile, so that nothing of an earlier factor reaches the result's padding.
    int end = (width + GemmTile.NARROW - 1) & -GemmTile.NARROW;
    for (int column = 0; column < end; column += LANES) {
      FloatVector.fromArray(FLOATS, source, from + column)
          .intoArray(panels.array, to + (column & -WIDTH) * depth + (column & (WIDTH - 1)));
    }
  }

  /** Takes the transpose of a block of this size as the factor. */
  public void packTransposed(Block source, int rows, int columns, Splitter splitter) {
    reserve(columns, rows);
    int used = ((columns - 1) / depth + 1) * across;
    splitter.forEachRow(used, 4L * depth * WIDTH, panel -> packPanel(source, panel));
  }

  private void packPanel(Block source, int panel) {
    int first = panel % across * WIDTH;
    int from = panel / across * depth;
    Block part = source.matrix().from(source.firstRow() + first, source.column() + from);
    Transposed.write(
        part,
        Math.min(WIDTH, width - first),
        Math.min(depth, height - from),
        panels.array,
        start(panel),
        WIDTH);
  }

  private void reserve(int rows, int columns) {
    int down = (rows - 1) / GemmTile.DEPTH + 1;
    height = rows;
    width = columns;
    depth = Matrix.roundUp((rows - 1) / down + 1, 2);
    across = (columns - 1) / WIDTH + 1;
    panels.reserve(down * across * depth * WIDTH);
    // Narrow tiles take two rows at a time, so an odd last one is followed by zeros.
    for (int i = 0; rows % 2 == 1 && i < across; i++) {
      int at = start(rows / depth * across + i) + rows % depth * WIDTH;
      Arrays.fill(panels.array, at, at + WIDTH, 0);
    }
  }

  private int start(int panel) {
    return panels.origin + panel * depth * WIDTH;
  }

  /**
   * Multiplies a left factor with this one. Whole tiles are written, so a result that ends within
   * one must end at the edge of its matrix.
   *
   * @param rows of the left factor and of the result
   * @param add whether to add the product to the result instead of replacing it
   */
  public void multiply(LeftOperand left, int rows, Block result, boolean add) {
    GemmTile tile = new GemmTile(Workspace.ofThread().left, panels.array, result.matrix().rows());
    for (int row = 0; row < rows; row += GemmTile.ROWS) {
      int count = Math.min(GemmTile.ROWS, rows - row);
      int firstRow = result.firstRow() + row;
      for (int from = 0; from < height; from += depth) {
        tile.packLeft(left, row, count, from, Math.min(depth, height - from));
        tile.setAccumulate(add || from > 0);
        for (int i = 0; i < across; i++) {
          int panel = start(from / depth * across + i);
          tile.multiply(panel, firstRow, count, result.column() + i * WIDTH, width - i * WIDTH);
        }
      }
    }
  }
}
