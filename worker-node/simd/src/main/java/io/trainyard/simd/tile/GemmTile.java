package io.trainyard.simd.tile;

import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.VectorWidth;

/**
 * The part of a matrix product whose sums stay in registers. Each sum is one chain of fused
 * multiply-adds, so its bits do not depend on how the product is divided. Not thread-safe.
 */
public final class GemmTile {
  /** The fewest rows that a tile writes. */
  public static final int HEIGHT = 4;

  /** Two tall tiles take the place of three others. */
  private static final int TALL = 6;

  /** The most rows of a left factor: whole tiles of both heights. */
  public static final int ROWS = 14 * 2 * TALL;

  /** Its most columns. */
  public static final int DEPTH = 160;

  /** Like {@link VectorWidth#INDEX}, for a depth. */
  static final int DEPTH_MASK = 255;

  /** The fewest columns that a tile writes. */
  public static final int NARROW = 2 * LANES;

  /** NEON, with 4 lanes, AVX-512, with 16, and SVE have 32 registers; AVX2 has 16. */
  private static final boolean MANY_REGISTERS =
      LANES == 4 || LANES == 16 || (LANES == 8 && System.getProperty("os.arch").equals("aarch64"));

  /** The most columns. */
  public static final int WIDTH = MANY_REGISTERS ? 2 * NARROW : NARROW;

  /** From which sums start that replace the result. */
  private static final float[][] ZEROS = new float[TALL][WIDTH];

  // The innermost loops read these directly, because a call would cost them their registers.
  final float[] left;
  final float[] packedRight;
  final float[][] result;
  float[][] addends = ZEROS;

  /** All bits if the sums start from the result, else none: it masks the indexes of the addends. */
  int accumulateMask;

  int resultRow;
  int resultColumn;
  int panelStart;
  int depth;

  /**
   * @param left working memory of {@link #ROWS} times {@link #DEPTH} numbers
   * @param packedRight parts of the right factor, whose rows have {@link #WIDTH} numbers
   */
  public GemmTile(float[] left, float[] packedRight, float[][] result) {
    this.left = left;
    this.packedRight = packedRight;
    this.result = result;
  }

  /** Takes a part of the left factor. An odd last column is followed by zeros, as in the panels. */
  public void packLeft(LeftOperand operand, int firstRow, int rows, int firstColumn, int columns) {
    operand.pack(firstRow, rows, firstColumn, columns, left);
    for (int row = 0; columns % 2 == 1 && row < rows; row++) {
      left[row * DEPTH + columns] = 0;
    }
    depth = columns;
  }

  /** Takes a left factor that is in the working memory already, with an even number of columns. */
  public void usePackedLeft(int columns) {
    depth = columns;
  }

  /**
   * Sets whether products add to the result. With a condition instead of these fields, the JVM
   * would compile the innermost loops again when it first changes.
   */
  public void setAccumulate(boolean accumulate) {
    addends = accumulate ? result : ZEROS;
    accumulateMask = accumulate ? -1 : 0;
  }

  /** Multiplies the left factor with the panel at an index, into a part of the result. */
  public void multiply(int panel, int firstRow, int rows, int firstColumn, int columns) {
    panelStart = panel;
    resultRow = firstRow;
    resultColumn = firstColumn;
    boolean wide = columns > NARROW && WIDTH > NARROW;
    int row = 0;
    for (; wide && LANES == 16 && row + 2 * HEIGHT < rows; row += 2 * TALL) {
      TallTileProduct.compute(this, row);
      TallTileProduct.compute(this, row + TALL);
    }
    for (; row < rows; row += HEIGHT) {
      if (wide) {
        WideTileProduct.compute(this, row);
      } else {
        NarrowTileProduct.compute(this, row);
      }
    }
  }
}
