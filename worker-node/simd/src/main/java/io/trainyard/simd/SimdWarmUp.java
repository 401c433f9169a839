package io.trainyard.simd;

import io.trainyard.simd.tile.Tile;

/**
 * Makes the JVM compile the innermost loops of matrix products, which takes most of a first step.
 */
public final class SimdWarmUp {
  private SimdWarmUp() {}

  /** Needs {@link SimdAvailability}. Thread-safe. */
  public static void run() {
    // These sizes take tiles of each kind.
    int rows = 4 * Tile.HEIGHT;
    int columns = Tile.WIDTH + Tile.NARROW;
    Matrix.Block zeros = new Matrix().reserve(Tile.DEPTH, Math.max(Tile.DEPTH, columns)).whole();
    Panels panels = new Panels();
    panels.pack(zeros, Tile.DEPTH, columns, Splitter.NONE);
    for (int i = 0; i < 32; i++) {
      panels.multiply(zeros, rows, zeros, false);
    }
  }
}
