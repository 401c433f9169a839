package io.trainyard.simd.tile;

/**
 * The left factor of a product with {@link io.trainyard.simd.MatMul}. Its numbers are packed into
 * one array, because with an array for each row, the innermost loops would run out of registers.
 */
@FunctionalInterface
public interface LeftOperand {
  /**
   * Writes a part of the factor, with a distance of {@link GemmTile#DEPTH} between its rows. It may
   * fill up each row to whole vectors.
   */
  void pack(int firstRow, int rows, int firstColumn, int columns, float[] packed);
}
