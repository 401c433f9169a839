package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Matrix.Block;

/**
 * The part of a matrix product whose sums stay in registers. Each sum is one chain of fused
 * multiply-adds, so its bits do not depend on how the product is divided. Not thread-safe.
 */
public final class Tile {
  /**
   * The compiler loads the factors of all rows before it multiplies. With more rows, it keeps some
   * sums on the stack.
   */
  public static final int HEIGHT = 4;

  /** The fewest columns that a tile writes. */
  public static final int NARROW = 2 * LANES;

  /** NEON, with 4 lanes, AVX-512, with 16, and SVE have 32 registers; AVX2 has 16. */
  private static final boolean MANY_REGISTERS =
      LANES == 4 || LANES == 16 || (LANES == 8 && System.getProperty("os.arch").equals("aarch64"));

  /** The most columns. */
  static final int WIDTH = MANY_REGISTERS ? 2 * NARROW : NARROW;

  /** From which sums start that replace the result. */
  static final float[] ZEROS = new float[WIDTH];

  // The innermost loops read these directly, because a call would cost them their registers.
  float[][] left = {};
  int leftRow;
  int leftColumn;
  float[][] result = {};
  int resultRow;
  int resultColumn;
  boolean adds;

  /** Sets the left factor and the result of the next products. */
  void select(Block factor, Block sums) {
    left = factor.matrix().rows();
    leftRow = factor.firstRow();
    result = sums.matrix().rows();
    resultRow = sums.firstRow();
  }

  /**
   * Multiplies the left factor with a panel, tile by tile from top to bottom.
   *
   * @param panel rows of a right factor, one after the other, each with room for {@link #WIDTH}
   *     columns
   */
  void multiply(int rows, float[] panel, int depth, int columns) {
    for (int row = 0; row < rows; row += HEIGHT) {
      if (columns > NARROW && WIDTH > NARROW) {
        WideTileProduct.compute(this, row, panel, depth);
      } else {
        NarrowTileProduct.compute(this, row, panel, depth);
      }
    }
  }
}
