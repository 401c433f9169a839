package io.trainyard.data.table;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the words of a category that get an input each; all others count as one other value.
 *
 * @param most of a column, if the further words are frequent
 */
record CategoryValues(int most) {
  /** So many words get an input however rare they are. */
  static final int USUAL = 100;

  private static final int FREQUENT = 3;

  /** The numbers that the further words may add to all rows together: 100 MB. */
  private static final long FURTHER_NUMBERS = 25_000_000;

  /** What they may add to one row, so that the network stays small. */
  private static final int FURTHER_INPUTS = 2000;

  /**
   * Shares the room among columns.
   *
   * @param large the number of categories with more than the usual number of words
   */
  static CategoryValues of(long rows, long large) {
    long further = Math.min(FURTHER_INPUTS, FURTHER_NUMBERS / Math.max(1, rows));
    return new CategoryValues(USUAL + (int) (further / Math.max(1, large)));
  }

  /** The most frequent first; at least one. */
  List<String> choose(List<String> words, long[] counts) {
    List<Integer> seen =
        IntStream.range(0, counts.length)
            .filter(word -> counts[word] > 0)
            .boxed()
            .sorted(Comparator.comparingLong(word -> -counts[word]))
            .toList();
    long frequent = seen.stream().filter(word -> counts[word] >= FREQUENT).count();
    long taken = Math.max(USUAL, Math.min(most, frequent));
    return seen.isEmpty()
        ? words.subList(0, 1)
        : seen.stream().limit(taken).map(words::get).toList();
  }
}
