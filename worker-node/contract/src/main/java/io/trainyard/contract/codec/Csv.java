package io.trainyard.contract.codec;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Writes and reads lines of CSV files that Trainyard writes (RFC 4180). Thread-safe. */
public final class Csv {
  private static final char QUOTE = '"';

  /** A sign alone or before a number is no formula. */
  private static final Pattern FORMULA =
      Pattern.compile("\\s*+(?:[=@]|[+-](?!\\p{Sc}?[\\d.,]*+(?:[eE][+-]?\\d++)? ?[%\\p{Sc}]?$))");

  private Csv() {}

  /** A line with its line break. Cells are quoted only if they need it. */
  public static String line(List<String> cells) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < cells.size(); i++) {
      line.append(i == 0 ? "" : ",").append(quoted(cells.get(i)));
    }
    return line.append("\r\n").toString();
  }

  /** A line that people may open in a spreadsheet: no cell of it is a formula. */
  public static String lineWithoutFormulas(List<String> cells) {
    return line(cells.stream().map(Csv::asText).toList());
  }

  /** A cell, in quotes if it needs them. */
  public static String quoted(String cell) {
    return needsQuotes(cell) ? QUOTE + cell.replace("\"", "\"\"") + QUOTE : cell;
  }

  /** Uses a loop, because a stream for each cell would take a quarter of a table's conversion. */
  private static boolean needsQuotes(String cell) {
    for (int i = 0; i < cell.length(); i++) {
      char c = cell.charAt(i);
      if (c == ',' || c == QUOTE || c == '\n' || c == '\r') {
        return true;
      }
    }
    return !cell.equals(cell.strip());
  }

  /** Puts an apostrophe before a text that a spreadsheet would run as a formula. */
  public static String asText(String cell) {
    return FORMULA.matcher(cell).lookingAt() ? "'" + cell : cell;
  }

  /** Removes the apostrophe of {@link #asText}. */
  public static String withoutApostrophe(String cell) {
    return cell.startsWith("'") && asText(cell.substring(1)).equals(cell)
        ? cell.substring(1)
        : cell;
  }

  /** Reads the cells of the next line, or returns empty at the end of the file. */
  public static Optional<List<String>> read(BufferedReader file) throws IOException {
    return read(file, ',');
  }

  /** The same with another delimiter. A quotation mark within a cell without quotes is text. */
  public static Optional<List<String>> read(BufferedReader file, char delimiter)
      throws IOException {
    String line = file.readLine();
    if (line == null) {
      return Optional.empty();
    }
    List<String> cells = new ArrayList<>();
    StringBuilder cell = new StringBuilder();
    boolean quoted = false;
    for (int i = 0; ; i++) {
      if (i == line.length()) {
        String next = quoted ? file.readLine() : null;
        if (next == null) {
          break;
        }
        // A quoted cell may have line breaks.
        cell.append('\n');
        line = next;
        i = -1;
      } else if (line.charAt(i) == QUOTE && (quoted || cell.chars().allMatch(c -> c == ' '))) {
        boolean doubled = quoted && i + 1 < line.length() && line.charAt(i + 1) == QUOTE;
        if (doubled) {
          cell.append(QUOTE);
          i++;
        } else {
          quoted = !quoted;
        }
      } else if (line.charAt(i) == delimiter && !quoted) {
        cells.add(cell.toString());
        cell.setLength(0);
      } else {
        cell.append(line.charAt(i));
      }
    }
    cells.add(cell.toString());
    return Optional.of(cells);
  }
}
