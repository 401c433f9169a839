package io.trainyard.simd.tile;

/**
 * The left factor of a product with {@link io.trainyard.simd.Panels}. Its numbers are packed into
 * one array, because with an array for each row, the innermost loops would run out of registers.
 */
@FunctionalInterface
public interface LeftFactor {
  /**
   * Writes a part of the factor, with a distance of {@link Tile#DEPTH} between its rows. It may
   * fill up each row to whole vectors.
   */
  void pack(int firstRow, int rows, int firstColumn, int columns, float[] packed);
}
