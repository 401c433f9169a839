package io.trainyard.data.table.leak;

import io.trainyard.data.split.Groups;
import io.trainyard.data.staging.StagedPool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Staged rows in random order, so few that checks can go over them several times.
 *
 * @param inputs for each input that is no text, its value in each row
 * @param texts a hash of each row's texts
 * @param items the position of each row in the pool
 * @param labels the class or the number of each row
 */
@SuppressWarnings("ArrayRecordComponent") // Samples are never compared.
record RowSample(double[][] inputs, long[] texts, int[] items, double[] labels) {
  private static final int MAX_ROWS = 20_000;
  private static final int MAX_CELLS = 1_000_000;

  private static final int QUARTERS = 4;
  private static final double MIN_STANDARD_ERRORS = 6;

  /** The mean square contingency of a small effect (Cohen, 1988). */
  private static final double SMALL_EFFECT = 0.01;

  /** Draws among the rows that are still to be split and that are eligible. */
  static RowSample of(StagedPool pool, int inputs, IntPredicate eligible) throws IOException {
    int[] rows =
        draw(pool.unsplit(), Math.min(MAX_ROWS, MAX_CELLS / Math.max(1, inputs)), eligible);
    RowSample sample =
        new RowSample(
            new double[inputs][rows.length], new long[rows.length], rows, new double[rows.length]);
    ByteBuffer row = pool.buffer();
    for (int i = 0; i < rows.length; i++) {
      pool.readInputs(rows[i], row);
      sample.labels[i] = pool.labelValue(rows[i]);
      for (double[] input : sample.inputs) {
        input[i] = row.getDouble();
      }
      sample.texts[i] = row.hashCode();
    }
    return sample;
  }

  /** Returns the sample with the label 1 for rows that pass the test, and 0 for others. */
  RowSample labelledBy(IntPredicate test) {
    return new RowSample(
        inputs,
        texts,
        items,
        IntStream.of(items).mapToDouble(item -> test.test(item) ? 1 : 0).toArray());
  }

  int rows() {
    return labels.length;
  }

  /** Reservoir sampling (Vitter, 1985), shuffled as it fills. */
  private static int[] draw(int rows, int wanted, IntPredicate eligible) {
    SplittableRandom random = new SplittableRandom(0);
    int[] drawn = new int[wanted];
    int seen = 0;
    for (int row = 0; row < rows; row++) {
      if (eligible.test(row)) {
        int place = random.nextInt(++seen);
        if (seen <= wanted) {
          drawn[seen - 1] = drawn[place];
        }
        if (place < wanted) {
          drawn[place] = row;
        }
      }
    }
    return Arrays.copyOf(drawn, Math.min(seen, wanted));
  }

  /**
   * Tests whether the latest quarter of the rows has other labels than the earlier rows: Pearson's
   * chi-squared test, of the classes or of the quartiles of a number.
   */
  boolean hasLabelDrift(double[] times, boolean number) {
    int rows = rows();
    int[] ranks = Groups.ranks(labels);
    int[] moments = Groups.ranks(Arrays.stream(items).mapToDouble(i -> times[i]).toArray());
    int[] all = new int[rows];
    int[] late = new int[rows];
    for (int row = 0; row < rows; row++) {
      int label = number ? ranks[row] * QUARTERS / rows : ranks[row];
      all[label]++;
      late[label] += moments[row] * QUARTERS / rows == QUARTERS - 1 ? 1 : 0;
    }
    double share = (double) Arrays.stream(late).sum() / rows;
    double chiSquared = 0;
    for (int label = 0; label < rows; label++) {
      double variance = all[label] * share * (1 - share);
      chiSquared += variance > 0 ? Math.pow(late[label] - all[label] * share, 2) / variance : 0;
    }
    long freedom = Arrays.stream(all).filter(count -> count > 0).count() - 1;
    return chiSquared - freedom
        > Math.max(MIN_STANDARD_ERRORS * Math.sqrt(2.0 * freedom), SMALL_EFFECT * rows);
  }
}
