package io.trainyard.simd;

import static io.trainyard.simd.SparsePanel.DEPTH;
import static io.trainyard.simd.SparsePanel.WIDTH;

import io.trainyard.simd.Matrix.Block;

/**
 * The left factor of products that skip its zeros. A zero adds nothing to a finite sum, so the bits
 * are those of {@link Panels}. Once it has its rows, several threads may multiply with it.
 */
final class SparseRows {
  private static final int SAMPLED_ROWS = 8;

  /** For each row, its numbers that are not zero. */
  private float[][] values = {};

  /** For each of these, where its row of the right factor begins in a panel. */
  private int[][] places = {};

  /** For each row, where the numbers for each panel begin, and where the last ones end. */
  private int[][] starts = {};

  /** The share of the numbers that are not zero, in a few rows. */
  static double density(Matrix source, int rows, int columns) {
    int sampled = Math.min(rows, SAMPLED_ROWS);
    double used = 0;
    for (int i = 0; i < sampled; i++) {
      used += countUsed(source.row(i * rows / sampled), columns);
    }
    return used / sampled / columns;
  }

  private static int countUsed(float[] row, int length) {
    int used = 0;
    for (int i = 0; i < length; i++) {
      used += -(Float.floatToRawIntBits(row[i]) & Integer.MAX_VALUE) >>> 31;
    }
    return used;
  }

  /** Takes a matrix of this size as the factor. */
  void take(Matrix source, int rows, int columns, Splitter splitter) {
    reserve(rows, columns);
    splitter.forEachRow(
        rows,
        8L * columns,
        row -> {
          for (int from = 0; from < columns; from += DEPTH) {
            gather(source.row(row), from, Math.min(DEPTH, columns - from), row);
          }
        });
  }

  /** Without a condition, which the processor could not predict, and without a call. */
  private void gather(float[] source, int from, int length, int row) {
    float[] rowValues = values[row];
    int[] rowPlaces = places[row];
    int count = starts[row][from / DEPTH];
    for (int i = 0; i < length; i++) {
      float value = source[from + i];
      rowValues[count] = value;
      rowPlaces[count] = i * WIDTH;
      count += -(Float.floatToRawIntBits(value) & Integer.MAX_VALUE) >>> 31;
    }
    starts[row][from / DEPTH + 1] = count;
  }

  /** Takes the transpose of a factor of this size. */
  void transpose(SparseRows source, int rows, int columns, Splitter splitter) {
    reserve(columns, rows);
    splitter.forEachRow(
        (columns - 1) / DEPTH + 1,
        8L * DEPTH * rows,
        panel -> transpose(source, rows, panel, Math.min(DEPTH, columns - panel * DEPTH)));
  }

  private void transpose(SparseRows source, int rows, int panel, int columns) {
    int[] counts = new int[columns];
    for (int from = 0; from < rows; from += DEPTH) {
      for (int row = from; row < Math.min(rows, from + DEPTH); row++) {
        scatter(source, row, panel, counts);
      }
      for (int column = 0; column < columns; column++) {
        starts[panel * DEPTH + column][from / DEPTH + 1] = counts[column];
      }
    }
  }

  private void scatter(SparseRows source, int row, int panel, int[] counts) {
    float[] rowValues = source.values[row];
    int[] rowPlaces = source.places[row];
    int place = row % DEPTH * WIDTH;
    for (int i = source.starts[row][panel], end = source.starts[row][panel + 1]; i < end; i++) {
      int column = rowPlaces[i] / WIDTH;
      int at = counts[column]++;
      values[panel * DEPTH + column][at] = rowValues[i];
      places[panel * DEPTH + column][at] = place;
    }
  }

  private void reserve(int rows, int columns) {
    int length = values.length == 0 ? 0 : values[0].length;
    if (rows > values.length || columns > length) {
      int height = Math.max(rows, values.length);
      values = new float[height][Math.max(columns, length)];
      places = new int[height][Math.max(columns, length)];
      starts = new int[height][Math.max(columns, length) / DEPTH + 2];
    }
  }

  /**
   * Multiplies the columns from {@code column} on with their panel. The product of the first panel
   * replaces the result; the others add to it.
   */
  void multiply(int rows, int column, AlignedFloats panel, Block result) {
    int at = column / DEPTH;
    float[][] sums = result.matrix().rows();
    int first = result.firstRow();
    int to = result.column();
    for (int row = 0; row < rows; row++) {
      int[] bounds = starts[row];
      SparsePanel.addRows(
          values[row],
          places[row],
          bounds[at],
          bounds[at + 1],
          panel,
          sums[first + row],
          to,
          at > 0);
    }
  }

  /** The same for a result whose rows follow each other, as in a panel. */
  void multiply(int rows, int column, AlignedFloats panel, AlignedFloats result) {
    int at = column / DEPTH;
    for (int row = 0; row < rows; row++) {
      int[] bounds = starts[row];
      SparsePanel.addRows(
          values[row],
          places[row],
          bounds[at],
          bounds[at + 1],
          panel,
          result.array,
          result.origin + row * WIDTH,
          at > 0);
    }
  }
}
