package io.trainyard.simd;

import static io.trainyard.simd.Tile.WIDTH;
import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Matrix.Block;
import jdk.incubator.vector.FloatVector;

/**
 * The right factor of matrix products, packed into panels that are as wide as a {@link Tile} and
 * stay in the processor's first cache. Once it is packed, several threads may multiply with it.
 *
 * <p>OpenBLAS is no faster. It also needs native copies of its factors, and packs the weights again
 * for each step of an LSTM.
 */
public final class Panels {
  private static final int MOST_DEPTH = 160;

  /** By row, then by column. */
  private float[][] panels = new float[0][];

  private int height;
  private int width;
  private int depth;
  private int across;

  /** Takes a block of this size as the factor. */
  public void pack(Block source, int rows, int columns, Splitter splitter) {
    reserve(rows, columns);
    splitter.forEachRow(
        rows,
        2L * columns,
        row ->
            packRow(source.row(row), source.column(), row / depth * across, row % depth * WIDTH));
  }

  private void packRow(float[] row, int from, int firstPanel, int to) {
    for (int column = 0; column < width; column += LANES) {
      FloatVector.fromArray(FLOATS, row, from + column)
          .intoArray(panels[firstPanel + column / WIDTH], to + column % WIDTH);
    }
  }

  /** Takes the transpose of a block of this size as the factor. */
  void packTransposed(Block source, int rows, int columns, Splitter splitter) {
    reserve(columns, rows);
    int used = ((columns - 1) / depth + 1) * across;
    splitter.forEachRow(used, 4L * depth * WIDTH, panel -> packPanel(source, panel));
  }

  private void packPanel(Block source, int panel) {
    int first = panel % across * WIDTH;
    for (int row = first; row < Math.min(width, first + WIDTH); row += 4) {
      packColumns(source, row, width - 1, panel / across * depth, panels[panel]);
    }
  }

  /** Packs four rows; beyond the last one, it repeats that one into the padding. */
  private void packColumns(Block source, int row, int last, int from, float[] panel) {
    float[] row0 = source.row(row);
    float[] row1 = source.row(Math.min(last, row + 1));
    float[] row2 = source.row(Math.min(last, row + 2));
    float[] row3 = source.row(Math.min(last, row + 3));
    int start = source.column() + from;
    int column = row % WIDTH;
    int length = Math.min(depth, height - from);
    for (int i = 0; i < length; i++) {
      panel[i * WIDTH + column] = row0[start + i];
      panel[i * WIDTH + column + 1] = row1[start + i];
      panel[i * WIDTH + column + 2] = row2[start + i];
      panel[i * WIDTH + column + 3] = row3[start + i];
    }
  }

  private void reserve(int rows, int columns) {
    int down = (rows - 1) / MOST_DEPTH + 1;
    height = rows;
    width = columns;
    depth = (rows - 1) / down + 1;
    across = (columns - 1) / WIDTH + 1;
    int length = panels.length == 0 ? 0 : panels[0].length;
    if (down * across > panels.length || depth * WIDTH > length) {
      panels = new float[Math.max(down * across, panels.length)][Math.max(length, depth * WIDTH)];
    }
  }

  /**
   * Multiplies a block with this factor. Whole tiles are written, so a result that ends within one
   * must end at the edge of its matrix.
   *
   * @param rows of the block and of the result
   * @param add whether to add the product to the result instead of replacing it
   */
  public void multiply(Block left, int rows, Block result, boolean add) {
    Tile tile = new Tile();
    tile.select(left, result);
    for (int from = 0; from < height; from += depth) {
      tile.leftColumn = left.column() + from;
      tile.adds = add || from > 0;
      for (int i = 0; i < across; i++) {
        tile.resultColumn = result.column() + i * WIDTH;
        float[] panel = panels[from / depth * across + i];
        tile.multiply(rows, panel, Math.min(depth, height - from), width - i * WIDTH);
      }
    }
  }
}
