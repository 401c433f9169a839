package io.trainyard.simd.tile;

/**
 * The left operand of a {@link io.trainyard.simd.MatMul}. It is packed into one array, because the
 * kernels would run out of registers with an array for each row.
 */
@FunctionalInterface
public interface LeftOperand {
  /**
   * Writes a block of the operand, with a stride of {@link GemmTile#DEPTH} between its rows. It may
   * pad each row to whole vectors.
   */
  void pack(int firstRow, int rows, int firstColumn, int columns, float[] packed);
}
