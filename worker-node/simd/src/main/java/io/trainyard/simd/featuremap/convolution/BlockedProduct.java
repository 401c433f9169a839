package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.featuremap.convolution.BlockedMatrices.PANEL;
import static io.trainyard.simd.featuremap.convolution.BlockedMatrices.ROW_GROUP;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import io.trainyard.simd.featuremap.FeatureMap;
import io.trainyard.simd.tile.GemmTile;

/**
 * The matrix products of all points. Unlike {@link io.trainyard.simd.MatMul}, it packs no operand:
 * a convolution has few columns, so packing would take as long as the product. Each element is one
 * chain of fused multiply-adds, so its bits depend neither on the threads nor on the processor.
 */
final class BlockedProduct {
  /** The columns of the result that one call of a kernel computes, if there are so many. */
  private static final int WIDTH = GemmTile.WIDTH > GemmTile.NARROW ? 2 * LANES : LANES;

  // The kernels read these directly, because a call would cost them their registers.
  final float[] left;
  final float[] right;
  final float[] result;

  /** The offset of each column of the left operand that takes part. */
  int[] leftColumns = {};

  int depth;

  private final BlockedMatrices leftMatrices;
  private final BlockedMatrices rightMatrices;
  private final BlockedMatrices resultMatrices;

  @FunctionalInterface
  private interface Part {
    void compute(int leftStart, int rightStart, int resultStart, boolean wide);
  }

  BlockedProduct(BlockedMatrices left, BlockedMatrices right, BlockedMatrices result) {
    this.leftMatrices = left;
    this.rightMatrices = right;
    this.resultMatrices = result;
    this.left = left.array();
    this.right = right.array();
    this.result = result.array();
  }

  /**
   * Computes {@code result = left right} for the first rows.
   *
   * @param columns for each row of the right operand, the offset of its column in the left one
   */
  void multiply(int rows, int[] columns, Splitter splitter) {
    leftColumns = columns;
    forEachPart(
        (long) rows * columns.length,
        splitter,
        (from, at, to, wide) -> {
          for (int row = 0; row < rows * PANEL; row += ROW_GROUP * PANEL) {
            if (wide) {
              ProductKernels.wide(this, from + row, at, to + row);
            } else {
              ProductKernels.narrow(this, from + row, at, to + row);
            }
          }
        });
  }

  /**
   * Computes {@code result += leftᵀ right} from the first rows of both operands.
   *
   * @param groups the first of each eight columns of the left operand that take part
   */
  void addTransposed(int rows, int[] groups, Splitter splitter) {
    depth = rows;
    int panelStride = leftMatrices.layout().panelStride();
    forEachPart(
        (long) rows * groups.length * ROW_GROUP,
        splitter,
        (from, at, to, wide) -> {
          for (int column : groups) {
            int start = from + column / PANEL * panelStride + column % PANEL;
            if (wide) {
              TransposedProductKernels.wide(this, start, at, to + column * PANEL);
            } else {
              TransposedProductKernels.narrow(this, start, at, to + column * PANEL);
            }
          }
        });
  }

  private void forEachPart(long productsPerColumn, Splitter splitter, Part part) {
    int columns = Matrix.roundUp(resultMatrices.layout().columns(), FeatureMap.BLOCK);
    int parts = (columns + WIDTH - 1) / WIDTH;
    int leftOrigin = leftMatrices.origin();
    int leftStride = leftMatrices.layout().pointStride();
    int rightOrigin = rightMatrices.origin();
    int rightStride = rightMatrices.layout().pointStride();
    int rightPanel = rightMatrices.layout().panelStride();
    int resultOrigin = resultMatrices.origin();
    int resultStride = resultMatrices.layout().pointStride();
    int resultPanel = resultMatrices.layout().panelStride();
    long cost = productsPerColumn * WIDTH / Splitter.PRODUCTS_PER_COPY;
    splitter.forEachRow(
        resultMatrices.layout().points() * parts,
        cost,
        i -> {
          int point = i / parts;
          int column = i % parts * WIDTH;
          part.compute(
              leftOrigin + point * leftStride,
              rightOrigin + column / PANEL * rightPanel + point * rightStride + column % PANEL,
              resultOrigin + column / PANEL * resultPanel + point * resultStride + column % PANEL,
              WIDTH > LANES && columns - column > LANES);
        });
  }
}
