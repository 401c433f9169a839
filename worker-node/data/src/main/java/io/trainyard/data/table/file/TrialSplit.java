package io.trainyard.data.table.file;

import io.trainyard.data.table.cell.CellKind;
import io.trainyard.data.table.cell.TextLikeness;
import io.trainyard.data.table.cell.WordIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The first lines of a table, split in one dialect.
 *
 * @param lines those that are not empty
 * @param width the most frequent number of cells above 1; 0 if no line is split
 */
record TrialSplit(CsvDialect dialect, List<Line> lines, int width) {
  /** The header is among this many first lines. */
  private static final int TOP_LINES = 30;

  /**
   * A row of the file.
   *
   * @param cells empty below the top lines
   */
  record Line(long number, int size, List<String> cells) {
    /** Whether the cells can be the names of columns. The first may be that of the row numbers. */
    boolean hasNames() {
      return cells.stream().filter(cell -> !cell.isEmpty()).count() >= Math.max(2, size - 1)
          && cells.stream().allMatch(Line::isName);
    }

    private static boolean isName(String cell) {
      return !CellKind.of(cell).isMeasured()
          && TextLikeness.of(cell) != TextLikeness.SENTENCE
          && cell.chars().noneMatch(c -> c == ';' || c == '\t' || c == '|');
    }
  }

  static TrialSplit of(TableText text, CsvDialect dialect) throws IOException {
    List<Line> lines = new ArrayList<>();
    Map<Integer, Integer> sizes = new TreeMap<>(Map.of(0, 0));
    try (CsvParser parser = CsvParser.ofHead(text, dialect)) {
      Row row = new Row();
      while (parser.read(row)) {
        if (row.filled(1) > 0) {
          lines.add(
              new Line(
                  row.line(),
                  row.size(),
                  lines.size() < TOP_LINES ? row.texts(row.size()) : List.of()));
          sizes.merge(row.size(), row.size() > 1 ? 1 : 0, Integer::sum);
        }
      }
    }
    if (!text.isHeadComplete() && lines.size() > 1) {
      lines.remove(lines.size() - 1);
    }
    return new TrialSplit(
        dialect, lines, Collections.max(sizes.entrySet(), Map.Entry.comparingByValue()).getKey());
  }

  List<Line> fitting() {
    return lines.stream().filter(line -> line.size() == width).toList();
  }

  long start() {
    return fitting().stream().mapToLong(Line::number).findFirst().orElse(0);
  }

  /** Returns the fraction of lines that fit this split, within the lines of the given one. */
  double shareWithin(TrialSplit table) {
    long start = table.start();
    long end = table.fitting().stream().mapToLong(Line::number).max().orElse(Long.MAX_VALUE);
    return lines.stream()
        .filter(line -> line.number() >= start && line.number() <= end)
        .mapToInt(line -> line.size() == width ? 1 : 0)
        .average()
        .orElse(0);
  }

  /** The most of these names that one line at the top has as cells. */
  long count(List<String> names) {
    return lines.stream()
        .limit(names.isEmpty() ? 0 : TOP_LINES)
        .map(line -> WordIndex.of(line.cells()))
        .mapToLong(cells -> names.stream().filter(name -> cells.find(name) >= 0).count())
        .max()
        .orElse(0);
  }

  /** Returns whether a column has numbers or dates, except perhaps in the first fitting line. */
  boolean hasNumbers() {
    return numberColumns().findAny().isPresent();
  }

  /** Returns whether the first fitting line has a word above numbers or dates. */
  boolean hasClearHeader() {
    List<Line> fitting = fitting();
    return numberColumns()
        .anyMatch(column -> CellKind.of(fitting.get(0).cells().get(column)) == CellKind.WORDS);
  }

  private IntStream numberColumns() {
    List<List<String>> below =
        fitting().stream().skip(1).map(Line::cells).filter(cells -> !cells.isEmpty()).toList();
    return IntStream.range(0, below.isEmpty() ? 0 : width)
        .filter(i -> below.stream().allMatch(cells -> CellKind.of(cells.get(i)).isMeasured()));
  }
}
