package io.trainyard.data.table.column;

import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.Dashes;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;

/** Tells a quantity such as a score from the codes of classes, by how often each number occurs. */
final class ValueCounts {
  /** The most that neighbouring counts differ, as a fraction of how much any two counts do. */
  private static final double ROUGHNESS = 0.4;

  /** Each end is one in this many values. */
  private static final int ENDS = 8;

  /** An end has at most this fraction of the rows of the fullest stretch of its length. */
  private static final double THIN = 2.0 / 3;

  private ValueCounts() {}

  /**
   * Returns whether the counts rise and fall smoothly. Those of classes are equal or unrelated to
   * their order. Counts that only fall prove nothing, because classes are often numbered by
   * frequency.
   *
   * @param column with more than 20 whole numbers that count from 0 or 1
   */
  static boolean formHill(TableColumn column) {
    long[] counts = counts(column);
    int length = Math.max(1, counts.length / ENDS);
    long[] stretches =
        IntStream.rangeClosed(0, counts.length - length)
            .mapToLong(from -> Arrays.stream(counts, from, from + length).sum())
            .toArray();
    long fullerEnd = Math.max(stretches[0], stretches[stretches.length - 1]);
    return fullerEnd < THIN * Arrays.stream(stretches).max().orElseThrow() && areSmooth(counts);
  }

  private static long[] counts(TableColumn column) {
    CellParser parser =
        Dashes.asZero(column.zeros(), CellParser.of(Objects.requireNonNull(column.syntax())));
    WordCounts texts = column.profile().texts();
    NumberProfile range = column.range();
    long[] counts = new long[(int) range.width() + 1];
    for (int i = 0; i < texts.size(); i++) {
      double place = parser.parse(texts.word(i)) - range.lowest();
      // Gaps are NaN or outside the range.
      if (place >= 0 && place < counts.length) {
        counts[(int) place] += texts.count(i);
      }
    }
    return counts;
  }

  /**
   * Uses von Neumann's ratio (1941) on square roots, whose noise is the same for small and large
   * counts.
   */
  private static boolean areSmooth(long[] counts) {
    double[] roots = Arrays.stream(counts).mapToDouble(Math::sqrt).toArray();
    double mean = Arrays.stream(roots).average().orElseThrow();
    double spread = Arrays.stream(roots).map(root -> (root - mean) * (root - mean)).sum();
    double steps =
        IntStream.range(1, roots.length)
            .mapToDouble(i -> (roots[i] - roots[i - 1]) * (roots[i] - roots[i - 1]))
            .sum();
    return steps < ROUGHNESS * 2 * spread;
  }
}
