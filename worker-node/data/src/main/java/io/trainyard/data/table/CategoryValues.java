package io.trainyard.data.table;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.column.WordSurvey;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the words of a category that get an input each; all others count as one other value.
 *
 * @param most the most inputs of a column, if the further words are frequent
 * @param mostIfAll the limit for a column of over 1,000 words, if all frequent ones then fit
 */
record CategoryValues(int most, int mostIfAll) {
  /** This many words get an input however rare they are. */
  static final int USUAL = 100;

  /** The floats that the further words may add to all rows together (100 MB). */
  private static final long FURTHER_NUMBERS = 25_000_000;

  /** The inputs that the further words may add to one row, so that the network stays small. */
  private static final int FURTHER_INPUTS = 2000;

  /** A column may take this many times its room if all its frequent words then have an input. */
  private static final int ROOM_FOR_ALL = 4;

  /**
   * Shares the room among columns.
   *
   * @param large the number of categories with more than the usual number of words
   * @param taken the inputs of all columns without further words
   */
  static CategoryValues of(long rows, long large, long taken) {
    long further = Math.min(FURTHER_INPUTS, FURTHER_NUMBERS / Math.max(1, rows));
    // Folds matter more than words, and end at 25 million floats, including a test table's.
    long left = rows > 12_000 ? Long.MAX_VALUE : 20_000_000 / Math.max(1, rows) - taken;
    long share = further / Math.max(1, large);
    long ifAll = Math.min(ROOM_FOR_ALL * share, Math.max(0, left) / Math.max(1, large));
    return new CategoryValues(USUAL + (int) Math.min(share, ifAll), USUAL + (int) ifAll);
  }

  /** How many of the frequent words get an input. */
  int frequent(long[] counts) {
    int frequent =
        (int) Arrays.stream(counts).filter(count -> count >= WordSurvey.FREQUENT).count();
    boolean all = counts.length > ColumnPreview.MAX_COUNTED && frequent <= mostIfAll;
    return all ? frequent : Math.min(most, frequent);
  }

  /**
   * Returns at least one word, the most frequent first.
   *
   * @param usual how many get an input however rare they are
   */
  List<String> choose(List<String> words, long[] counts, int usual) {
    List<Integer> seen =
        IntStream.range(0, counts.length)
            .filter(word -> counts[word] > 0)
            .boxed()
            .sorted(Comparator.comparingLong(word -> -counts[word]))
            .toList();
    int frequent = frequent(counts);
    // Where most words are frequent, the others are rare only by chance, and new rows have them as
    // often.
    boolean all =
        seen.size() <= most && Shares.isHalfOrMore(frequent, seen.size()) && seen.size() > USUAL;
    long taken = all ? seen.size() : Math.max(usual, frequent);
    return seen.isEmpty()
        ? words.subList(0, 1)
        : seen.stream().limit(taken).map(words::get).toList();
  }
}
