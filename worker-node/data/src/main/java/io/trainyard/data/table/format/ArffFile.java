package io.trainyard.data.table.format;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.cell.YesNoCells;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a table of Weka (.arff), which names its columns in a preamble before the rows. */
public final class ArffFile {
  private static final String QUOTED = "'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"";
  private static final Pattern START = Pattern.compile("(?i)(?:\\s++|%[^\\n\\r]*+)*+@relation\\b");
  private static final Pattern ATTRIBUTE =
      Pattern.compile("(?is)@attribute\\s++(" + QUOTED + "|[^\\s{]++)\\s*+(.*)");
  private static final Pattern ONE_WORD = Pattern.compile("\\{\\s*+['\"]?(\\p{L}++)['\"]?\\s*+}.*");

  /** A value, in quotes or not, with what follows it: a comma, a comment or nothing. */
  private static final Pattern BEFORE_COMMA =
      Pattern.compile(
          "(?s)\\s*+(" + QUOTED + "|(?!['\"])(?:[^,\\s]++|\\s++(?!%))*+)\\s*+(?:(,)|%.*|$)");

  private static final Pattern BEFORE_BLANK =
      Pattern.compile("(?s)(" + QUOTED + "|(?!['\"])[^,\\s]++)(?:[,\\s]*+(?:%.*|$)|([,\\s]++))");
  private static final Pattern FIRST_WORD = Pattern.compile("\\{\\s*+(" + QUOTED + "|[^,}]*+)");

  /** The position of a column and its value, with what follows them in a sparse row. */
  private static final Pattern ENTRY =
      Pattern.compile("(?s)\\s*+(\\d{1,9})\\s++(" + QUOTED + "|[^,}]++)\\s*+([,}])");

  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");

  private final String name;
  private final Reader in;
  private final List<String> columns = new ArrayList<>();

  /** Columns whose only value means yes. Weka's shopping baskets write ? for no. */
  private final BitSet marks = new BitSet();

  /** For each column the value that a sparse row leaves out: 0, or the first of its words. */
  private final List<String> zeros = new ArrayList<>();

  private boolean lastNominal;
  private long lineNumber = 1;
  private int last;

  /** Reads the preamble. */
  public ArffFile(String name, Reader in) throws IOException {
    this.name = name;
    this.in = in;
    readColumns();
  }

  public static boolean startsLike(String head) {
    return START.matcher(head).lookingAt();
  }

  /** Returns whether the last column is declared by a list of its values. */
  public boolean endsWithClasses() {
    return lastNominal;
  }

  public void writeTo(Path file) throws IOException {
    try (CommaTextWriter out = new CommaTextWriter(name, file)) {
      out.row(columns);
      for (String line = nextLine(); !line.isEmpty(); line = nextLine()) {
        out.row(cells(line));
      }
    }
  }

  private void readColumns() throws IOException {
    long length = 0;
    for (String line = nextLine(); !line.matches("(?is)@data\\b.*"); line = nextLine()) {
      if (line.isEmpty()) {
        throw DatasetErrors.invalidFile(name + " is no complete table of Weka: it has no @data.");
      }
      Matcher attribute = ATTRIBUTE.matcher(line);
      if (attribute.matches()) {
        addColumn(unquoted(attribute.group(1)), attribute.group(2));
        length += attribute.group(1).length();
        TableLimits.checkRow(name, length);
      }
    }
  }

  private void addColumn(String title, String type) {
    if (type.toLowerCase(Locale.ROOT).startsWith("relational")) {
      throw DatasetErrors.invalidFile(name + " has tables within its rows. Save it as CSV.");
    }
    Matcher only = ONE_WORD.matcher(type);
    marks.set(columns.size(), only.matches() && YesNoCells.parse(only.group(1)) == 1);
    Matcher first = FIRST_WORD.matcher(type);
    lastNominal = first.lookingAt();
    zeros.add(
        lastNominal
            ? unquoted(first.group(1).strip())
            : type.matches("(?is)(string|date).*") ? "" : "0");
    columns.add(title);
    TableLimits.checkColumns(name, columns.size());
  }

  /** Returns the next line that is not empty and no comment, or an empty text after the last. */
  private String nextLine() throws IOException {
    String line = "";
    while (last >= 0 && line.isEmpty()) {
      lineNumber += last == '\n' ? 1 : 0;
      StringBuilder text = new StringBuilder();
      for (last = in.read(); last >= 0 && last != '\n' && last != '\r'; last = in.read()) {
        TableLimits.checkRow(name, text.append((char) last).length());
      }
      line = text.toString().strip();
      line = line.startsWith("%") ? "" : line;
    }
    return line;
  }

  /** Weka also separates values by blanks; other programs write blanks within values. */
  private List<String> cells(String line) {
    if (line.startsWith("{")) {
      return sparseCells(line);
    }
    List<String> cells = split(line, BEFORE_COMMA);
    if (cells.size() != columns.size()) {
      List<String> byBlanks = split(line, BEFORE_BLANK);
      cells = cells.isEmpty() || byBlanks.size() == columns.size() ? byBlanks : cells;
    }
    if (cells.isEmpty()) {
      throw DatasetErrors.invalidFile(ReasonCode.OPEN_QUOTE, name, Long.toString(lineNumber));
    }
    return cells;
  }

  /** A row such as {1 red, 7 0.5}, which names only the values that are not zero. */
  private List<String> sparseCells(String line) {
    List<String> cells = new ArrayList<>(zeros);
    Matcher entry = ENTRY.matcher(line).region(1, line.length());
    boolean ended = line.substring(1).stripLeading().startsWith("}");
    while (!ended) {
      if (!entry.lookingAt() || Integer.parseInt(entry.group(1)) >= cells.size()) {
        throw DatasetErrors.invalidFile(
                "%s line %d is no sparse row of its %d columns."
                    .formatted(name, lineNumber, cells.size()))
            .withReason(ReasonCode.FILE_DAMAGED, name);
      }
      int column = Integer.parseInt(entry.group(1));
      cells.set(column, cell(column, entry.group(2)));
      ended = entry.group(3).equals("}");
      entry.region(entry.end(), line.length());
    }
    return cells;
  }

  private String cell(int column, String written) {
    String cell = unquoted(written.strip());
    return marks.get(column) && cell.equals("?") ? "f" : cell;
  }

  /** Returns no values if a quote does not end where a value does. */
  private List<String> split(String line, Pattern pattern) {
    List<String> cells = new ArrayList<>();
    Matcher value = pattern.matcher(line);
    while (value.lookingAt()) {
      cells.add(cell(cells.size(), value.group(1)));
      if (value.group(2) == null || cells.size() > TableLimits.MAX_COLUMNS) {
        return cells;
      }
      value.region(value.end(), line.length());
    }
    return List.of();
  }

  private static String unquoted(String value) {
    if (value.length() < 2 || (value.charAt(0) != '\'' && value.charAt(0) != '"')) {
      return value;
    }
    return ESCAPE
        .matcher(value.substring(1, value.length() - 1))
        .replaceAll(escape ->
            switch (escape.group(1)) {
              case "n" -> "\n";
              case "r" -> "\r";
              case "t" -> "\t";
              default -> "$1";
            });
  }
}
