package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Matrix.Block;
import jdk.incubator.vector.FloatVector;

/** The part of a matrix product whose sums stay in registers. Not thread-safe. */
final class Tile {
  static final int HEIGHT = 6;

  /** The fewest columns that a tile writes. */
  static final int NARROW = 2 * LANES;

  /** The most columns. Processors with 16 lanes have enough registers for the wide tile. */
  static final int WIDTH = LANES == 16 ? 2 * NARROW : NARROW;

  private final float[] sums = new float[HEIGHT * WIDTH];

  /**
   * Multiplies a block with a panel, tile by tile from top to bottom.
   *
   * @param add whether to add the product to the result instead of replacing it
   */
  void multiply(Block left, int rows, Panel panel, Block result, boolean add) {
    float[][] factors = left.matrix().rows();
    float[][] target = result.matrix().rows();
    int firstFactor = left.firstRow();
    int from = left.column();
    int firstSum = result.firstRow();
    int column = result.column();
    int columns = panel.columns > NARROW ? WIDTH : NARROW;
    for (int row = 0; row < rows; row += HEIGHT) {
      if (columns == NARROW) {
        NarrowTileProduct.compute(
            factors, firstFactor + row, from, panel.numbers, panel.depth, sums);
      } else {
        WideTileProduct.compute(factors, firstFactor + row, from, panel.numbers, panel.depth, sums);
      }
      for (int done = 0; done < columns; done += NARROW) {
        store(done, target, firstSum + row, column + done, add);
      }
    }
  }

  private void store(int from, float[][] target, int firstRow, int column, boolean add) {
    for (int i = 0; i < HEIGHT; i++) {
      float[] row = target[firstRow + i];
      FloatVector a = FloatVector.fromArray(FLOATS, sums, from + i * WIDTH);
      FloatVector b = FloatVector.fromArray(FLOATS, sums, from + i * WIDTH + LANES);
      if (add) {
        a.add(FloatVector.fromArray(FLOATS, row, column)).intoArray(row, column);
        b.add(FloatVector.fromArray(FLOATS, row, column + LANES)).intoArray(row, column + LANES);
      } else {
        a.intoArray(row, column);
        b.intoArray(row, column + LANES);
      }
    }
  }

  /** Rows of a right factor, one after the other, each with room for {@link #WIDTH} columns. */
  @SuppressWarnings("ArrayRecordComponent")
  record Panel(float[] numbers, int depth, int columns) {}
}
