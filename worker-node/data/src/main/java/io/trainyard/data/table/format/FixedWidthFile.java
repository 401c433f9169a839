package io.trainyard.data.table.format;

import io.trainyard.data.staging.DatasetErrors;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The result of a query as SQL Server's sqlcmd and Oracle's SQL*Plus print it: the cells of a
 * column start at the same place, below a line with dashes as wide as the column. Cells may contain
 * blanks.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record FixedWidthFile(int[] starts) {
  private static final int MAX_LINE = 1_000_000;
  private static final Pattern RULE = Pattern.compile(" *-+(?: +-+)+ *");
  private static final Pattern DASHES = Pattern.compile("-+");

  public static final int MAX_ROW_COUNT_LENGTH = 60;

  private static final Pattern ROW_COUNT =
      Pattern.compile(
          "\\(?\\d[\\d,.]* (rows?|records?|record\\(s\\)|Zeilen?|lignes?|filas?|righ?[ae]|linhas?|rij|rijen)"
              + "( [\\p{L} ]{1,20})?( \\([\\d.,]+ sec\\))?\\)?\\.?");

  /** Returns whether a text that starts like this is such a table; the last line may be cut off. */
  public static boolean startsLike(String head) {
    List<String> lines = head.lines().toList();
    int rule = findRule(lines);
    if (rule < 1 || lines.get(rule - 1).isBlank()) {
      return false;
    }
    FixedWidthFile table = new FixedWidthFile(starts(lines.get(rule)));
    return lines.subList(rule - 1, lines.size()).stream()
        .takeWhile(line -> !line.isBlank())
        .allMatch(table::hasBlanksBetweenColumns);
  }

  private static int findRule(List<String> lines) {
    return IntStream.range(0, lines.size())
        .filter(i -> RULE.matcher(lines.get(i)).matches())
        .findFirst()
        .orElse(-1);
  }

  private static int[] starts(String rule) {
    return DASHES.matcher(rule).results().mapToInt(MatchResult::start).toArray();
  }

  private boolean hasBlanksBetweenColumns(String line) {
    for (int column = 1; column < starts.length; column++) {
      int before = starts[column] - 1;
      if (before < line.length() && line.charAt(before) != ' ') {
        return false;
      }
    }
    return true;
  }

  /**
   * Writes the table as text with commas, and a line for each line.
   *
   * @param head the start of the text
   */
  public static void convert(String name, String head, Reader in, Path file) throws IOException {
    List<String> lines = head.lines().toList();
    FixedWidthFile table = new FixedWidthFile(starts(lines.get(findRule(lines))));
    try (CommaTextWriter out = new CommaTextWriter(name, file)) {
      StringBuilder line = new StringBuilder();
      for (int c = in.read(); c >= 0; c = in.read()) {
        if (c == '\n') {
          table.write(line.toString(), out);
          line.setLength(0);
        } else if (c != '\r') {
          line.append((char) c);
        }
        if (line.length() > MAX_LINE) {
          throw DatasetErrors.invalidFile(name + " has a line of more than 1,000,000 characters.");
        }
      }
      table.write(line.toString(), out);
    }
  }

  private void write(String line, CommaTextWriter out) throws IOException {
    if (!hasBlanksBetweenColumns(line)) {
      // The line is a title or a footer.
      out.cell(0, isRowCount(line.strip()) ? "" : line.strip());
    } else if (!RULE.matcher(line).matches() && !isRowCount(line.strip())) {
      for (int column = 0; column < starts.length; column++) {
        int start = Math.min(column == 0 ? 0 : starts[column], line.length());
        int end = column + 1 < starts.length ? starts[column + 1] : line.length();
        out.cell(column, line.substring(start, Math.min(end, line.length())).strip());
      }
    }
    out.endRow();
  }

  /** Recognises the line that database clients write below a result, such as (60 rows affected). */
  public static boolean isRowCount(CharSequence line) {
    return line.length() <= MAX_ROW_COUNT_LENGTH && ROW_COUNT.matcher(line).matches();
  }
}
