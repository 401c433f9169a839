package io.trainyard.data.table.column;

import io.trainyard.contract.internal.text.GapWords;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.cell.CellText;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the texts of a column are like, without its gaps.
 *
 * @param frequent the most frequent texts
 * @param different how many there are; there are more unless it is complete
 * @param repeats whether most rows share their text with several others
 * @param longest the length of the longest text, but at most four times the mean
 */
public record WordSurvey(
    WordCounts frequent,
    int different,
    boolean complete,
    boolean repeats,
    int longest,
    CellShape shape) {
  /** A value that this many rows have is frequent enough to train on. */
  public static final int FREQUENT = 3;

  /** The different texts that are counted in a column, and in all columns together. */
  static final int MAX_TEXTS_PER_COLUMN = 200_000;

  private static final int MAX_TEXTS = 600_000;
  private static final int MAX_CHARACTERS = 20_000_000;

  /** More texts are kept than a category can have inputs for. */
  private static final int MAX_KEPT_TEXTS = 10_000;

  /**
   * @param uncounted the cells with further texts
   */
  static WordSurvey of(WordCounts all, long uncounted) {
    WordCounts texts =
        all.only(IntStream.range(0, all.size()).filter(i -> !isGap(all.word(i))).toArray());
    long rows = texts.total() + uncounted;
    long repeated = indexes(texts).mapToLong(texts::count).filter(n -> n >= FREQUENT).sum();
    long length = indexes(texts).mapToLong(i -> texts.word(i).length() * texts.count(i)).sum();
    int most = indexes(texts).map(i -> texts.word(i).length()).max().orElse(0);
    return new WordSurvey(
        mostFrequent(texts),
        texts.size(),
        uncounted == 0,
        rows > 0 && Shares.isHalfOrMore(repeated, rows) && !Shares.isMost(texts.size(), rows),
        (int) Math.min(most, 4 * length / Math.max(1, texts.total())),
        CellShape.of(texts));
  }

  private static boolean isGap(String text) {
    return GapWords.isCertain(text) || GapWords.isPossible(text);
  }

  private static IntStream indexes(WordCounts texts) {
    return IntStream.range(0, texts.size());
  }

  private static WordCounts mostFrequent(WordCounts texts) {
    return texts.only(
        indexes(texts)
            .filter(i -> texts.word(i).length() <= ColumnProfile.MAX_TEXT_LENGTH)
            .boxed()
            .sorted(Comparator.comparingLong(i -> -texts.count(i)))
            .limit(MAX_KEPT_TEXTS)
            .mapToInt(Integer::intValue)
            .toArray());
  }

  /** Reads a table again, for columns with more texts than their profiles could count. */
  static void recount(List<TableColumn> columns, DataRows.Source source) throws IOException {
    if (!columns.isEmpty()) {
      try (DataRows rows = source.open()) {
        count(columns, rows);
      }
    }
  }

  private static void count(List<TableColumn> columns, DataRows rows) throws IOException {
    int most = Math.min(MAX_TEXTS_PER_COLUMN, MAX_TEXTS / columns.size());
    List<WordCounts> counts = columns.stream().map(column -> new WordCounts(most)).toList();
    long[] uncounted = new long[columns.size()];
    long[] characters = new long[columns.size()];
    for (Row row = new Row(); rows.read(row); ) {
      for (int i = 0; i < uncounted.length; i++) {
        CellText cell = row.cell(columns.get(i).index());
        boolean known = counts.get(i).indexOf(cell) >= 0;
        boolean room = known || characters[i] + cell.length() <= MAX_CHARACTERS / columns.size();
        if (!cell.isEmpty() && room && counts.get(i).count(cell)) {
          characters[i] += known ? 0 : cell.length();
        } else if (!cell.isEmpty()) {
          uncounted[i]++;
        }
      }
    }
    for (int i = 0; i < uncounted.length; i++) {
      columns.get(i).profile().setSurvey(of(counts.get(i), uncounted[i]));
    }
  }
}
