package io.trainyard.data.table.leak;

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
}
