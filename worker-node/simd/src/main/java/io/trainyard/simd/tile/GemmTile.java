package io.trainyard.simd.tile;

import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.VectorWidth;

/**
 * Multiplies a packed left operand (rows, depth) with one panel (depth, WIDTH), in <em>tiles</em>
 * of the result that are small enough to stay in registers. Each element is one chain of fused
 * multiply-adds, so its bits do not depend on how the product is divided. Not thread-safe.
 */
public final class GemmTile {
  /** The number of rows of a narrow or wide tile, which is the fewest that a kernel writes. */
  public static final int HEIGHT = 4;

  /** The number of rows of a tall tile. Two of them replace three others. */
  private static final int TALL = 6;

  /** The maximum number of rows of a packed left operand. It suits tiles of both heights. */
  public static final int ROWS = 14 * 2 * TALL;

  /** The maximum number of columns of a packed left operand, and the stride of its rows. */
  public static final int DEPTH = 160;

  /** Bounds a depth for the compiler, as {@link VectorWidth#INDEX_MASK} bounds an index. */
  static final int DEPTH_MASK = 255;

  /** The number of columns of a narrow tile, which is the fewest that a kernel writes. */
  public static final int NARROW = 2 * LANES;

  /** NEON (4 lanes), AVX-512 (16 lanes) and SVE have 32 vector registers; AVX2 has 16. */
  private static final boolean MANY_REGISTERS =
      LANES == 4 || LANES == 16 || (LANES == 8 && System.getProperty("os.arch").equals("aarch64"));

  /** The number of columns of a panel, and of this processor's widest tile. */
  public static final int WIDTH = MANY_REGISTERS ? 2 * NARROW : NARROW;

  /** The accumulators start from these values when the product replaces the result. */
  private static final float[][] ZEROS = new float[TALL][WIDTH];

  // The innermost loops read these directly, because a call would cost them their registers.
  final float[] left;
  final float[] packedRight;
  final float[][] result;
  float[][] addends = ZEROS;

  /** Masks the indices into {@link #addends}: all bits when accumulating, and otherwise none. */
  int accumulateMask;

  int resultRow;
  int resultColumn;
  int panelStart;
  int depth;

  /**
   * @param left working memory of shape ({@link #ROWS}, {@link #DEPTH})
   * @param packedRight the panels of the right operand, whose rows have {@link #WIDTH} floats
   */
  public GemmTile(float[] left, float[] packedRight, float[][] result) {
    this.left = left;
    this.packedRight = packedRight;
    this.result = result;
  }

  /**
   * Packs a block of the left operand. An odd last column is followed by zeros, as in the panels.
   */
  public void packLeft(LeftOperand operand, int firstRow, int rows, int firstColumn, int columns) {
    operand.pack(firstRow, rows, firstColumn, columns, left);
    for (int row = 0; columns % 2 == 1 && row < rows; row++) {
      left[row * DEPTH + columns] = 0;
    }
    depth = columns;
  }

  /** Uses a left operand that the caller has packed. Its number of columns must be even. */
  public void usePackedLeft(int columns) {
    depth = columns;
  }

  /**
   * Sets whether products add to the result. The kernels use a mask instead of a branch, because
   * the JVM would compile them again when the branch first changes.
   */
  public void setAccumulate(boolean accumulate) {
    addends = accumulate ? result : ZEROS;
    accumulateMask = accumulate ? -1 : 0;
  }

  /**
   * Multiplies the left operand with the panel at index {@code panel}, into a block of the result.
   */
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
