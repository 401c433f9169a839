package io.trainyard.simd;

import static io.trainyard.simd.SparsePanel.DEPTH;
import static io.trainyard.simd.SparsePanel.WIDTH;
import static io.trainyard.simd.VectorWidth.INDEX_MASK;

import io.trainyard.simd.Layer.Pass;
import java.util.Arrays;

/**
 * Matrix multiplication with a sparse left operand, which it stores as compressed sparse rows
 * (CSR). A zero adds nothing to a finite sum, so the bits are those of {@link MatMul}. Once the
 * operand is loaded, several threads may multiply with it.
 */
final class SparseMatMul {
  private static final int SAMPLED_ROWS = 8;

  private Slice[] slices = {};

  /**
   * The non-zero values in {@link SparsePanel#DEPTH} columns. The rows that one thread has
   * compressed follow each other, so that the processor can prefetch them.
   *
   * @param rowOffsets for each value, where the row that it multiplies begins in a panel
   * @param starts for each row, the index of its first value
   * @param ends for each row, the index after its last value
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record Slice(float[] values, int[] rowOffsets, int[] starts, int[] ends) {
    static Slice ofRows(int rows) {
      return new Slice(
          new float[rows * DEPTH], new int[rows * DEPTH], new int[rows], new int[rows]);
    }
  }

  /** Estimates the fraction of non-zero values from a few rows. */
  static double density(Matrix source, int rows, int columns) {
    int sampled = Math.min(rows, SAMPLED_ROWS);
    double nonZeros = 0;
    for (int i = 0; i < sampled; i++) {
      nonZeros += countNonZeros(source.row(i * rows / sampled), columns);
    }
    return nonZeros / sampled / columns;
  }

  private static int countNonZeros(float[] row, int length) {
    int nonZeros = 0;
    for (int i = 0; i < length; i++) {
      nonZeros += -(Float.floatToRawIntBits(row[i]) & Integer.MAX_VALUE) >>> 31;
    }
    return nonZeros;
  }

  /** Uses a matrix of shape (rows, columns) as the left operand. */
  void load(Matrix source, int rows, int columns, Splitter splitter) {
    reserve(rows, columns);
    splitter.split(
        rows,
        1,
        8L * columns,
        (first, end) -> {
          for (int row = first; row < end; row++) {
            for (int from = 0; from < columns; from += DEPTH) {
              Slice slice = slices[from / DEPTH];
              slice.starts[row] = row == first ? row * DEPTH : slice.ends[row - 1];
              compressRow(source.row(row), from, Math.min(DEPTH, columns - from), slice, row);
            }
          }
        });
  }

  /**
   * Lists the non-zero values of a row. It avoids branches, which the processor could not predict.
   */
  private static void compressRow(float[] source, int from, int length, Slice slice, int row) {
    // The offsets hold column indices at first, so that the long loop has only one store.
    int[] rowOffsets = slice.rowOffsets;
    int end = slice.starts[row];
    for (int i = from; i < from + length; i++) {
      rowOffsets[end] = i;
      end += -(Float.floatToRawIntBits(source[i]) & Integer.MAX_VALUE) >>> 31;
    }
    slice.ends[row] = end;
    for (int i = slice.starts[row]; i < end; i++) {
      slice.values[i] = source[rowOffsets[i]];
      rowOffsets[i] = (rowOffsets[i] - from) * WIDTH;
    }
  }

  /** Uses the transpose of another operand, restricted to the rows of the pass's items. */
  void loadTransposed(SparseMatMul source, Pass pass, int columns) {
    int rows = pass.batchSize();
    reserve(columns, rows);
    pass.splitter()
        .forEachRow(
            (columns - 1) / DEPTH + 1,
            8L * DEPTH * rows,
            panel -> {
              for (int from = 0; from < rows; from += DEPTH) {
                sort(
                    source.slices[panel],
                    pass,
                    from,
                    panel * DEPTH,
                    Math.min(DEPTH, columns - panel * DEPTH));
              }
            });
  }

  /** Sorts the values of some rows by column, with a counting sort. */
  private void sort(Slice source, Pass pass, int firstRow, int firstColumn, int columns) {
    int endRow = Math.min(pass.batchSize(), firstRow + DEPTH);
    Slice sorted = slices[firstRow / DEPTH];
    int[] next = new int[columns];
    for (int row = firstRow; row < endRow; row++) {
      count(source, pass.forwardRow(row), next);
    }
    for (int column = 0, at = firstColumn * DEPTH; column < columns; column++) {
      sorted.starts[firstColumn + column] = at;
      at += next[column];
      sorted.ends[firstColumn + column] = at;
    }
    System.arraycopy(sorted.starts, firstColumn, next, 0, columns);
    for (int row = firstRow; row < endRow; row++) {
      scatter(source, pass.forwardRow(row), row % DEPTH * WIDTH, sorted, next);
    }
  }

  private static void count(Slice source, int row, int[] counts) {
    for (int i = source.starts[row], end = source.ends[row]; i < end; i++) {
      counts[(source.rowOffsets[i] & INDEX_MASK) / WIDTH]++;
    }
  }

  private static void scatter(Slice source, int row, int rowOffset, Slice sorted, int[] next) {
    for (int i = source.starts[row], end = source.ends[row]; i < end; i++) {
      int at = next[(source.rowOffsets[i] & INDEX_MASK) / WIDTH]++;
      sorted.values[at] = source.values[i];
      sorted.rowOffsets[at] = rowOffset;
    }
  }

  private void reserve(int rows, int columns) {
    int panels = (columns - 1) / DEPTH + 1;
    if (panels > slices.length || rows > slices[0].starts.length) {
      slices = new Slice[panels];
      Arrays.setAll(slices, i -> Slice.ofRows(rows));
    }
  }

  /**
   * Multiplies the slice that begins at {@code column} with its panel of the right operand. The
   * product of the first slice replaces the result; the others add to it.
   *
   * @param result a contiguous matrix of shape (rows, {@link SparsePanel#WIDTH})
   */
  void multiply(int rows, int column, AlignedFloats panel, AlignedFloats result) {
    Slice slice = slices[column / DEPTH];
    for (int i = 0; i < rows; i++) {
      SparsePanel.addRows(
          slice.values,
          slice.rowOffsets,
          slice.starts[i],
          slice.ends[i],
          panel,
          result.array,
          result.origin + i * WIDTH,
          column > 0);
    }
  }
}
