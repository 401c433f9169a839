package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.featuremap.FeatureMap.BLOCK;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Matrix;

/**
 * One matrix for each point, stored as (point, block of columns, row, {@link FeatureMap#BLOCK}). So
 * the distance between two rows is a constant, which the kernels need to keep their indexes out of
 * registers.
 */
@SuppressWarnings("ArrayRecordComponent")
record BlockedMatrices(Layout layout, float[] array, int origin) {
  /** A kernel computes this many rows at a time. */
  static final int ROW_GROUP = 8;

  record Layout(int points, int rows, int columns) {
    /** The spare row keeps the blocks from competing for the same sets of the cache. */
    int blockStride() {
      return (Matrix.roundUp(rows, ROW_GROUP) + 1) * BLOCK;
    }

    int blocks() {
      return (columns + BLOCK - 1) / BLOCK;
    }

    int pointStride() {
      return blocks() * blockStride();
    }

    int size() {
      return points * pointStride();
    }

    /** Returns the index of an element of the first row. */
    int index(int point, int column) {
      return point * pointStride() + column / BLOCK * blockStride() + column % BLOCK;
    }

    /** The earlier content of the memory is lost. */
    BlockedMatrices in(AlignedFloats memory) {
      memory.reserve(size());
      return new BlockedMatrices(this, memory.array, memory.origin);
    }
  }

  /** Returns the index of a row's first element in the first point. */
  int row(int row) {
    return origin + row * BLOCK;
  }
}
