package io.trainyard.data.table.file;

import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.cell.CellKind;
import io.trainyard.data.table.cell.TextLikeness;
import java.util.List;
import java.util.stream.IntStream;

/** Decides whether the first row of a table has the names of its columns. */
final class HeaderDetection {
  /** A column of numbers gets this weight, because its first row shows more than among words. */
  private static final int CLEAR_VOTE = 3;

  private static final int MIN_COUNTED_CELLS = 3;

  private HeaderDetection() {}

  /**
   * @param others the rows after the first, with a cell for each column
   */
  static boolean isHeader(List<String> first, List<List<String>> others) {
    if (countsUp(first)) {
      return others.isEmpty() || !countsUp(others.get(0));
    }
    if (namesYears(first, others)) {
      return true;
    }
    return IntStream.range(0, first.size()).map(at -> vote(first.get(at), at, others)).sum() > 0;
  }

  /** Programs that know no names write 0, 1, 2, or years. */
  private static boolean countsUp(List<String> row) {
    List<String> numbers = row.stream().filter(cell -> cell.matches("\\d{1,9}")).toList();
    for (int i = 1; i < numbers.size(); i++) {
      if (Integer.parseInt(numbers.get(i)) != Integer.parseInt(numbers.get(i - 1)) + 1) {
        return false;
      }
    }
    return numbers.size() >= MIN_COUNTED_CELLS
        && row.stream().noneMatch(cell -> cell.matches(".*\\d.*") && !numbers.contains(cell));
  }

  /** Whether several years stand above other numbers, beside words that do not occur again. */
  private static boolean namesYears(List<String> first, List<List<String>> others) {
    return first.stream().filter(HeaderDetection::isYear).distinct().count() > 1
        && IntStream.range(0, first.size())
            .allMatch(column ->
                isYear(first.get(column))
                    ? 2 * others.stream().filter(row -> isYear(row.get(column))).count()
                        < others.size()
                    : vote(first.get(column), column, others) >= 0);
  }

  private static boolean isYear(String cell) {
    return cell.matches("(19|20)\\d\\d");
  }

  /** Positive if the cell looks like a name, negative if it looks like the column's values. */
  private static int vote(String cell, int column, List<List<String>> others) {
    CellKind kind = CellKind.of(cell);
    if (kind == CellKind.EMPTY || kind == CellKind.GAP) {
      return 0;
    }
    if (kind.isMeasured()) {
      return -CLEAR_VOTE;
    }
    long measured =
        others.stream().filter(row -> CellKind.of(row.get(column)).isMeasured()).count();
    if (Shares.isMost(measured, others.size())) {
      return CLEAR_VOTE;
    }
    if (others.stream().anyMatch(row -> row.get(column).equals(cell))) {
      return -1;
    }
    return isAmongSentences(cell, column, others) ? 0 : 1;
  }

  /** A sentence above others may be the first of them, or the question of a survey. */
  private static boolean isAmongSentences(String cell, int column, List<List<String>> others) {
    long sentences =
        others.stream()
            .filter(row -> TextLikeness.of(row.get(column)) == TextLikeness.SENTENCE)
            .count();
    boolean overAThird = 3 * sentences > others.size();
    return overAThird && others.get(0).size() > 1 && TextLikeness.of(cell) != TextLikeness.NAME;
  }
}
