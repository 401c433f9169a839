package io.trainyard.data.table.file;

import io.trainyard.data.table.cell.CellKind;
import io.trainyard.data.table.cell.CellText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How the text of a table is split into cells.
 *
 * @param delimiter the character between two cells; a blank stands for any number of blanks and
 *     tabs
 * @param quotes whether cells may stand in double quotes
 */
record CsvDialect(char delimiter, boolean quotes) {

  private static final char[] CANDIDATES = {',', ';', '\t', '|'};

  /** Blanks also stand between words, so they must give a much better table than the others. */
  private static final double MUCH_BETTER = 2;

  /** Excel writes and reads such a first line. */
  private static final Pattern SEPARATOR_LINE = Pattern.compile("\"?sep=(.)\"?[\\r\\n]");

  boolean blanks() {
    return delimiter == ' ';
  }

  /**
   * Detects the dialect of a table. Its delimiter gives most rows the same number of cells, and
   * cells that look like values, unless {@link DelimiterEvidence} is for another.
   *
   * @param delimiter the delimiter, if it is known
   */
  static CsvDialect detect(
      TableText text, @Nullable Character delimiter, DelimiterEvidence evidence)
      throws IOException {
    CsvDialect dialect = detectInHead(text, delimiter, evidence);
    return dialect.delimiter() == '\t' && dialect.quotes() && StrayQuotes.areIn(text)
        ? new CsvDialect('\t', false)
        : dialect;
  }

  private static CsvDialect detectInHead(
      TableText text, @Nullable Character delimiter, DelimiterEvidence evidence)
      throws IOException {
    Character known = delimiter == null ? findSeparatorLine(text.head()) : delimiter;
    if (known != null) {
      return withQuotes(text, known);
    }
    CsvDialect best = new CsvDialect(',', true);
    List<CsvDialect> candidates = new ArrayList<>();
    double highest = 0;
    for (char candidate : CANDIDATES) {
      CsvDialect dialect = withQuotes(text, candidate);
      candidates.add(dialect);
      double score = score(text, dialect);
      if (score > highest) {
        highest = score;
        best = dialect;
      }
    }
    CsvDialect blanks = withQuotes(text, ' ');
    candidates.add(blanks);
    // Some programs write two tabs where a column is narrow.
    boolean onlyTabs = best.delimiter() == '\t' && text.head().indexOf(' ') < 0;
    double needed = (onlyTabs ? 1 : MUCH_BETTER) * highest;
    return evidence.choose(text, score(text, blanks) > needed ? blanks : best, candidates);
  }

  private static @Nullable Character findSeparatorLine(String head) {
    Matcher line = SEPARATOR_LINE.matcher(head);
    return line.lookingAt() ? line.group(1).charAt(0) : null;
  }

  /** If a quote in a short file is never closed, quotes are ordinary characters. */
  private static CsvDialect withQuotes(TableText text, char delimiter) throws IOException {
    CsvDialect dialect = new CsvDialect(delimiter, true);
    if (text.head().indexOf('"') < 0 || !text.isHeadComplete()) {
      return dialect;
    }
    try (CsvParser parser = CsvParser.ofHead(text, dialect)) {
      Row row = new Row();
      while (parser.read(row)) {
        // Only the end matters.
      }
      return new CsvDialect(delimiter, !parser.endedInQuotes());
    }
  }

  private static double score(TableText text, CsvDialect dialect) throws IOException {
    Map<Integer, RowsOfOneLength> byLength = new HashMap<>();
    int rows = 0;
    try (CsvParser parser = CsvParser.ofHead(text, dialect)) {
      Row row = new Row();
      while (parser.read(row)) {
        if (row.filled(1) > 0) {
          rows++;
          byLength.computeIfAbsent(row.size(), length -> new RowsOfOneLength()).add(row);
        }
      }
    }
    double highest = 0;
    for (Map.Entry<Integer, RowsOfOneLength> same : byLength.entrySet()) {
      double share = (double) same.getValue().rows / rows;
      double manyColumns = 1 - 1.0 / same.getKey();
      highest = Math.max(highest, share * share * same.getValue().cleanShare() * manyColumns);
    }
    return highest;
  }

  /** Counts the cells that look like values, among the first ones of each row. */
  private static final class RowsOfOneLength {
    private static final int CELLS_EXAMINED = 50;

    private int rows;
    private int cells;
    private int clean;

    void add(Row row) {
      rows++;
      // Rows of one cell score nothing, and most delimiters give only those.
      int examined = row.size() == 1 ? 0 : Math.min(row.size(), CELLS_EXAMINED);
      for (int i = 0; i < examined; i++) {
        CellText cell = row.cell(i);
        if (!cell.isEmpty()) {
          cells++;
          clean += CellKind.of(cell) != CellKind.WORDS || isCleanText(cell) ? 1 : 0;
        }
      }
    }

    double cleanShare() {
      return cells == 0 ? 0 : (double) clean / cells;
    }

    /** A cell with two numbers, or with another delimiter, was probably not split as it should. */
    private static boolean isCleanText(CellText cell) {
      boolean comma = false;
      boolean blank = false;
      boolean digit = false;
      for (int i = 0; i < cell.length(); i++) {
        char c = cell.charAt(i);
        if (c == ';' || c == '\t' || c == '|') {
          return false;
        }
        comma |= c == ',';
        blank |= c == ' ';
        digit |= c >= '0' && c <= '9';
      }
      boolean startsWithDigit = Character.isDigit(cell.charAt(0));
      return !(comma && (digit || cell.charAt(cell.length() - 1) == ','))
          && !(startsWithDigit && blank);
    }
  }
}
