package io.trainyard.simd.transformer;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.INDEX_MASK;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.tile.GemmTile.DEPTH;
import static io.trainyard.simd.transformer.LoraLinear.RANK;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import io.trainyard.simd.Transposed;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;

/** The matrix products of a LoRA adapter, which are too thin for a {@link GemmTile}. */
final class LowRankMatMul {
  /** A packed copy of this many rows stays in the L2 cache. */
  private static final int ROWS_AT_ONCE = 34;

  private LowRankMatMul() {}

  /**
   * Computes one slice's part of {@code result = x downᵀ}, of shape (rows, RANK). The first slice
   * replaces the result, and the others add to it.
   *
   * @param slice the packed columns of x from column {@code firstColumn} on
   * @param down holds downᵀ (inputSize, RANK). Lanes beyond RANK only reach the result's padding.
   */
  static void project(float[] slice, AlignedFloats down, int firstColumn, float[][] result) {
    for (int row = 0; firstColumn == 0 && row < result.length; row++) {
      Arrays.fill(result[row], 0);
    }
    for (int row = 0; row < result.length; row += 4) {
      for (int lane = 0; lane < RANK; lane += LANES) {
        projectFourRows(
            slice, down.array, down.origin + firstColumn * RANK + lane, result, row, lane);
      }
    }
  }

  private static void projectFourRows(
      float[] slice, float[] down, int start, float[][] result, int row, int lane) {
    int from = (row * DEPTH) & INDEX_MASK;
    FloatVector sum0 = FloatVector.fromArray(FLOATS, result[row], lane);
    FloatVector sum1 = FloatVector.fromArray(FLOATS, result[row + 1], lane);
    FloatVector sum2 = FloatVector.fromArray(FLOATS, result[row + 2], lane);
    FloatVector sum3 = FloatVector.fromArray(FLOATS, result[row + 3], lane);
    for (int i = 0, at = start & INDEX_MASK;
        i < LoraMatMul.SLICE;
        i++, at = (at + RANK) & INDEX_MASK) {
      FloatVector weights = FloatVector.fromArray(FLOATS, down, at);
      sum0 = FloatVector.broadcast(FLOATS, slice[from + i]).fma(weights, sum0);
      sum1 = FloatVector.broadcast(FLOATS, slice[from + i + DEPTH]).fma(weights, sum1);
      sum2 = FloatVector.broadcast(FLOATS, slice[from + i + 2 * DEPTH]).fma(weights, sum2);
      sum3 = FloatVector.broadcast(FLOATS, slice[from + i + 3 * DEPTH]).fma(weights, sum3);
    }
    sum0.intoArray(result[row], lane);
    sum1.intoArray(result[row + 1], lane);
    sum2.intoArray(result[row + 2], lane);
    sum3.intoArray(result[row + 3], lane);
  }

  /** Returns {@code lowRankᵀ wide} over these rows, as (RANK, width) in the thread's memory. */
  static Matrix factorGradient(Matrix lowRank, Matrix wide, int[] rows, int width) {
    Scratch scratch = Scratch.current();
    Matrix sum = scratch.gradFactor.reserve(RANK, width);
    for (int first = 0; first < rows.length; first += ROWS_AT_ONCE) {
      int[] subset = Arrays.copyOfRange(rows, first, Math.min(rows.length, first + ROWS_AT_ONCE));
      scratch.matMul.pack(wide.select(subset).whole(), subset.length, width, Splitter.NONE);
      scratch.matMul.multiply(
          new Transposed(lowRank.select(subset).whole()), RANK, sum.whole(), first > 0);
    }
    return sum;
  }
}
