package io.trainyard.simd.transformer;

import static io.trainyard.simd.tile.GemmTile.WIDTH;
import static io.trainyard.simd.transformer.LoraLinear.RANK;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.tile.GemmTile;
import java.nio.FloatBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Computes {@code result = x W + (x downᵀ) up + bias} for a frozen W, which is packed once. Both
 * directions of a {@link LoraLinear} have this form.
 *
 * <pre>
 * x (rows, inputSize)   W (inputSize, outputSize)   down (RANK, inputSize)   up (RANK, outputSize)
 * </pre>
 *
 * <p>It is one product of {@code [x, x downᵀ, 1]} with W, up and the bias stacked, so the last two
 * terms need no pass of their own through the result. Several threads may multiply at a time.
 */
final class LoraMatMul {
  /** A slice is this many columns of x, and a panel is as many rows of W. */
  static final int SLICE = 128;

  /** This many slices of x stay in the L2 cache while all of their panels are multiplied. */
  static final int SLICES_AT_ONCE = 3;

  static final int ROWS_AT_ONCE = 360;

  /** W is followed by up, the bias, and a row of zeros, because a tile needs an even depth. */
  private static final int EXTRA_ROWS = RANK + 2;

  private final int inputSize;
  private final int outputSize;
  private final FloatBuffer frozenWeight;
  private final AlignedFloats down = new AlignedFloats();
  private final float[] extraRows;

  /** Provides the elements of W. */
  interface Weights {
    float at(int input, int output);
  }

  LoraMatMul(int inputSize, Weights weights, float[] bias, FloatBuffer storage) {
    this.inputSize = inputSize;
    this.outputSize = bias.length;
    this.frozenWeight = storage;
    this.extraRows = new float[EXTRA_ROWS * outputSize];
    setExtraRow(RANK, bias, 0);
    float[] row = new float[WIDTH];
    for (int column = 0; column < outputSize; column += WIDTH) {
      for (int input = 0; input < inputSize; input++) {
        for (int i = 0; i < WIDTH; i++) {
          row[i] = weights.at(input, column + i);
        }
        frozenWeight.put(column * inputSize + input * WIDTH, row);
      }
    }
  }

  void setAdapter(float[] newDown, float[] up) {
    down.reserve(inputSize * RANK + WIDTH);
    for (int rank = 0; rank < RANK; rank++) {
      setExtraRow(rank, up, rank * outputSize);
      for (int i = 0; i < inputSize; i++) {
        down.array[down.origin + i * RANK + rank] = newDown[rank * inputSize + i];
      }
    }
  }

  private void setExtraRow(int row, float[] values, int from) {
    for (int column = 0; column < outputSize; column += WIDTH) {
      System.arraycopy(values, from + column, extraRows, column * EXTRA_ROWS + row * WIDTH, WIDTH);
    }
  }

  /**
   * Computes up to {@link #ROWS_AT_ONCE} rows.
   *
   * @param lowRank receives x downᵀ
   * @param result null if only {@code lowRank} is wanted
   */
  void multiply(
      int[] rows, Matrix input, Matrix lowRank, @Nullable Matrix result, boolean accumulate) {
    float[][] slices = Scratch.current().slices;
    float[][] projected = lowRank.select(rows).rows();
    Matrix.Block left = input.select(rows).whole();
    for (int first = 0; first < inputSize; first += SLICES_AT_ONCE * SLICE) {
      int count = Math.min(SLICES_AT_ONCE, (inputSize - first) / SLICE);
      for (int i = 0; i < count; i++) {
        int from = first + i * SLICE;
        left.pack(0, rows.length, from, SLICE, slices[i]);
        LowRankMatMul.project(slices[i], down, from, projected);
      }
      if (result != null) {
        appendExtraColumns(projected, rows.length, slices[count - 1]);
        multiplySlices(first, count, rows.length, result.select(rows), accumulate);
      }
    }
  }

  private static void appendExtraColumns(float[][] projected, int rows, float[] slice) {
    for (int row = 0; row < rows; row++) {
      System.arraycopy(projected[row], 0, slice, row * GemmTile.DEPTH + SLICE, RANK);
      slice[row * GemmTile.DEPTH + SLICE + RANK] = 1;
      slice[row * GemmTile.DEPTH + SLICE + RANK + 1] = 0;
    }
  }

  private void multiplySlices(int first, int count, int rows, Matrix result, boolean accumulate) {
    Scratch scratch = Scratch.current();
    AlignedFloats panel = scratch.panel.reserve(GemmTile.DEPTH * WIDTH);
    for (int column = 0; column < outputSize; column += WIDTH) {
      for (int i = 0; i < count; i++) {
        int from = first + i * SLICE;
        GemmTile tile = new GemmTile(scratch.slices[i], panel.array, result.rows());
        tile.usePackedLeft(loadPanel(from, column, panel));
        tile.setAccumulate(accumulate || from > 0);
        tile.multiply(panel.origin, 0, rows, column, WIDTH);
      }
    }
  }

  /** Copies a panel of W, with the extra rows after the last slice, and returns its depth. */
  private int loadPanel(int from, int column, AlignedFloats panel) {
    frozenWeight.get(column * inputSize + from * WIDTH, panel.array, panel.origin, SLICE * WIDTH);
    if (from + SLICE < inputSize) {
      return SLICE;
    }
    System.arraycopy(
        extraRows,
        column * EXTRA_ROWS,
        panel.array,
        panel.origin + SLICE * WIDTH,
        EXTRA_ROWS * WIDTH);
    return SLICE + EXTRA_ROWS;
  }
}
