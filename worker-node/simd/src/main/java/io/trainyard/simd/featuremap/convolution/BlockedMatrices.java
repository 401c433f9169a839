package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.featuremap.FeatureMap.BLOCK;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Matrix;

/**
 * One matrix for each point, stored as (panel of columns, point, row, {@link #PANEL}). So the
 * distances between rows, and between the points of inputs and outputs, are constants. They become
 * part of a load, while variable ones cost the kernels a third of their speed.
 */
@SuppressWarnings("ArrayRecordComponent")
record BlockedMatrices(Layout layout, float[] array, int origin) {
  /** A kernel computes this many rows at a time. */
  static final int ROW_GROUP = 8;

  /** The columns of a panel, which are those of the widest kernel. */
  static final int PANEL = 2 * BLOCK;

  /** Keeps the points from competing for the same sets of the cache. */
  private static final int SPARE_FLOATS = 3 * BLOCK;

  /** The {@link Layout#pointStride} of inputs and outputs. */
  static final int POINT_STRIDE = Lowering.MAX_TILES * PANEL + SPARE_FLOATS;

  record Layout(int points, int rows, int columns) {
    int pointStride() {
      return Matrix.roundUp(rows, ROW_GROUP) * PANEL + SPARE_FLOATS;
    }

    int panelStride() {
      return points * pointStride();
    }

    int panels() {
      return (columns + PANEL - 1) / PANEL;
    }

    int size() {
      return panels() * panelStride();
    }

    /** Returns the index of an element of the first row. */
    int index(int point, int column) {
      return column / PANEL * panelStride() + point * pointStride() + column % PANEL;
    }

    /** The earlier content of the memory is lost. */
    BlockedMatrices in(AlignedFloats memory) {
      memory.reserve(size());
      return new BlockedMatrices(this, memory.array, memory.origin);
    }
  }

  /** Returns the index of a row's first element in the first point. */
  int row(int row) {
    return origin + row * PANEL;
  }
}
