package io.trainyard.data.table.file;

import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.cell.CellKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds out from the first lines of a table where it starts and what its columns are called. */
public final class LayoutDetection {
  private static final int MAX_ROWS = 300;

  private final List<List<String>> rows;
  private final int width;
  private final long usuallyFilled;

  /** Decides whether the first row has the names of the columns. */
  @FunctionalInterface
  public interface HeaderRule {
    /** Gives the decision, where {@code detected} is what the rows suggest. */
    boolean isHeader(List<String> first, boolean detected);
  }

  private LayoutDetection(List<List<String>> rows) {
    this.rows = rows;
    this.width = mostFrequentLength(rows);
    this.usuallyFilled = medianFilled();
  }

  /**
   * Detects the layout.
   *
   * @param delimiter the character between the cells; null to detect it
   * @param header whether the first row has the names of the columns; null to detect it
   * @param names of columns that the table is expected to have, which help to find the delimiter
   */
  public static TableLayout detect(
      TableText text, @Nullable String delimiter, @Nullable Boolean header, List<String> names)
      throws IOException {
    return detect(text, delimiter, (first, detected) -> header == null ? detected : header, names);
  }

  public static TableLayout detect(
      TableText text, @Nullable String delimiter, HeaderRule header, List<String> names)
      throws IOException {
    Character own = text.delimiter();
    Character known =
        own != null || delimiter == null ? own : Character.valueOf(delimiter.charAt(0));
    CsvDialect dialect = CsvDialect.detect(text, known, new DelimiterEvidence(names, header));
    LayoutDetection detection = new LayoutDetection(firstRows(text, dialect));
    return text.declaresColumns() ? detection.declared(dialect) : detection.layout(dialect, header);
  }

  private static List<List<String>> firstRows(TableText text, CsvDialect dialect)
      throws IOException {
    List<List<String>> rows = new ArrayList<>();
    try (CsvParser parser = CsvParser.ofHead(text, dialect)) {
      Row row = new Row();
      while (rows.size() < MAX_ROWS && parser.read(row)) {
        rows.add(row.texts(row.size()));
      }
    }
    if (rows.size() > 1 && rows.size() < MAX_ROWS && !text.isHeadComplete()) {
      rows.remove(rows.size() - 1);
    }
    if (text.omitsEmptyCells()) {
      int width = rows.stream().mapToInt(List::size).max().orElse(0);
      rows.replaceAll(row -> padded(row, width));
    }
    return rows;
  }

  private static List<String> padded(List<String> row, int width) {
    List<String> padded = new ArrayList<>(row);
    padded.addAll(Collections.nCopies(width - row.size(), ""));
    return padded;
  }

  private static int mostFrequentLength(List<List<String>> rows) {
    Map<Integer, Integer> counts = new HashMap<>();
    rows.stream()
        .filter(row -> filled(row) > 0)
        .forEach(row -> counts.merge(row.size(), row.size() > 1 ? 2 : 1, Integer::sum));
    return counts.isEmpty()
        ? 0
        : Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  private long medianFilled() {
    long[] filled =
        rows.stream()
            .filter(row -> row.size() == width)
            .mapToLong(LayoutDetection::filled)
            .sorted()
            .toArray();
    return filled.length == 0 ? 0 : filled[filled.length / 2];
  }

  private static long filled(List<String> row) {
    return row.stream().filter(cell -> !cell.isEmpty()).count();
  }

  private TableLayout declared(CsvDialect dialect) {
    List<String> names = rows.get(0);
    return new TableLayout(
        dialect,
        1,
        0,
        true,
        TableLayout.uniqueNames(names),
        columns(column -> names.get(column).isEmpty()),
        columns(column -> isNumeric(rows.subList(1, rows.size()), column)));
  }

  private TableLayout layout(CsvDialect dialect, HeaderRule rule) {
    int top = start();
    int start = skipGroupNames(top);
    List<String> first = start == top ? rows.get(top) : withNamesAbove(start);
    List<List<String>> others =
        rows.subList(start + 1, rows.size()).stream().filter(row -> row.size() == width).toList();
    boolean shorter = first.size() == width - 1;
    boolean header = rule.isHeader(first, shorter || HeaderDetection.isHeader(first, others));
    List<String> names = new ArrayList<>(header ? first : Collections.nCopies(width, ""));
    if (names.size() < width) {
      // R writes no name above the names of the rows.
      boolean rowNames = others.stream().anyMatch(row -> !row.get(width - 1).isEmpty());
      names.add(rowNames ? 0 : names.size(), "");
    }
    BitSet numeric = columns(column -> isNumeric(others, column));
    return new TableLayout(
        dialect,
        start + (header ? 1 + linesBelowHeader(start, numeric) : 0),
        (int) rows.subList(0, top).stream().filter(LayoutDetection::isNote).count(),
        header,
        header
            ? TableLayout.uniqueNames(names.subList(0, width))
            : IntStream.rangeClosed(1, width).mapToObj(String::valueOf).toList(),
        columns(column -> names.get(column).isEmpty()),
        numeric);
  }

  /** Above the names of the columns can stand names of groups, each followed by empty cells. */
  private int skipGroupNames(int top) {
    if (top + 2 >= rows.size() || rows.get(top).size() != width) {
      return top;
    }
    List<String> groups = rows.get(top);
    List<String> names = rows.get(top + 1);
    List<List<String>> others =
        rows.subList(top + 2, rows.size()).stream().filter(row -> row.size() == width).toList();
    boolean named =
        hasNoNumbers(names, columns(column -> isNumeric(others, column)))
            && hasNoNumbers(groups, columns(column -> !groups.get(column).isEmpty()))
            && IntStream.range(1, width)
                .anyMatch(column -> groups.get(column).isEmpty() && !names.get(column).isEmpty());
    return named ? top + 1 : top;
  }

  /** A column that belongs to no group has its name in the line above. */
  private List<String> withNamesAbove(int header) {
    return IntStream.range(0, width)
        .mapToObj(column ->
            rows.get(rows.get(header).get(column).isEmpty() ? header - 1 : header).get(column))
        .toList();
  }

  /** Below the names of the columns can stand their units, or their names in another system. */
  private int linesBelowHeader(int header, BitSet numeric) {
    int lines = 0;
    while (header + lines + 1 < rows.size()
        && (hasNoNumbers(rows.get(header + lines + 1), numeric)
            || hasOnlyDashes(rows.get(header + lines + 1)))) {
      lines++;
    }
    return lines;
  }

  /** Numbers without a unit can have a dash instead. */
  private static boolean hasOnlyDashes(List<String> row) {
    return filled(row) > 0 && row.stream().allMatch(cell -> cell.matches("[-\u2013\u2014]?"));
  }

  private boolean hasNoNumbers(List<String> row, BitSet numeric) {
    List<CellKind> kinds =
        row.size() == width
            ? numeric.stream().mapToObj(column -> CellKind.of(row.get(column))).toList()
            : List.of();
    return kinds.contains(CellKind.WORDS) && kinds.stream().noneMatch(CellKind::isMeasured);
  }

  /**
   * The table starts with the first row that has about as many cells as most rows, unless the rows
   * before it look like data.
   */
  private int start() {
    int start = 0;
    while (start < rows.size() && !isFull(rows.get(start))) {
      start++;
    }
    int candidate = start == rows.size() ? firstOfWidth() : start;
    boolean data =
        rows.subList(0, candidate).stream()
            .anyMatch(row -> Shares.isMost(filled(row), usuallyFilled));
    return skipComments(data ? firstOfWidth() : candidate);
  }

  private boolean isFull(List<String> row) {
    return Math.abs(row.size() - width) <= 1
        && (row.size() <= width || row.get(width).isEmpty())
        && filled(row) >= Math.max(Math.min(2, width), usuallyFilled - 1);
  }

  private int firstOfWidth() {
    return IntStream.range(0, rows.size())
        .filter(i -> rows.get(i).size() == width && filled(rows.get(i)) > 0)
        .findFirst()
        .orElse(0);
  }

  /** A comment can have as many cells as the table; NumPy writes the header as a comment. */
  private int skipComments(int start) {
    int at = start;
    while (at + 1 < rows.size()
        && rows.get(at).get(0).startsWith("#")
        && rows.get(at + 1).size() == width
        && rows.get(at + 1).stream().noneMatch(cell -> CellKind.of(cell).isMeasured())) {
      at++;
    }
    return at;
  }

  private static boolean isNote(List<String> row) {
    String first = row.get(0);
    return !first.startsWith("#")
        && !first.startsWith("sep=")
        && row.stream().anyMatch(cell -> cell.chars().anyMatch(Character::isLetter));
  }

  private BitSet columns(IntPredicate condition) {
    return IntStream.range(0, width)
        .filter(condition)
        .collect(BitSet::new, BitSet::set, BitSet::or);
  }

  private static boolean isNumeric(List<List<String>> rows, int column) {
    long numbers = rows.stream().filter(row -> CellKind.of(row.get(column)).isMeasured()).count();
    return numbers > 0 && Shares.isNearlyAll(numbers, rows.size());
  }
}
