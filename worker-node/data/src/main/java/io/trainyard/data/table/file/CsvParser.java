package io.trainyard.data.table.file;

import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.format.TableLimits;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.Locale;

/**
 * Splits text into rows of cells, holding one row in memory. Quoted cells may contain delimiters
 * and line breaks; a quote inside them is doubled. Lines end with \n, \r\n or \r. Not thread-safe.
 */
final class CsvParser implements Closeable {
  private static final int END = -1;

  private final String file;
  private final Reader in;
  private final char delimiter;
  private final boolean blanks;
  private final boolean quotes;
  private final char[] buffer = new char[1 << 15];
  private int at;
  private int filled;
  private long line = 1;
  private boolean inQuotes;

  CsvParser(String file, Reader in, CsvDialect dialect) {
    this.file = file;
    this.in = in;
    this.delimiter = dialect.delimiter();
    this.blanks = dialect.blanks();
    this.quotes = dialect.quotes();
  }

  static CsvParser ofHead(TableText text, CsvDialect dialect) throws IOException {
    return new CsvParser(text.name(), new StringReader(text.head()), dialect);
  }

  /** Reads the next row; returns false after the last one. */
  boolean read(Row row) throws IOException {
    if (peek() == END) {
      return false;
    }
    row.begin(line);
    skipBlanks();
    skipPadding();
    do {
      readCell(row);
    } while (takeDelimiter());
    takeLineEnd();
    return true;
  }

  boolean endedInQuotes() {
    return inQuotes;
  }

  private void readCell(Row row) throws IOException {
    if (quotes && peek() == '"') {
      readQuoted(row);
    }
    readPlain(row);
    row.endCell();
    if (row.size() > TableLimits.MAX_COLUMNS) {
      throw refuse(row, "has more than the limit of %,d columns.", TableLimits.MAX_COLUMNS);
    }
  }

  private void readPlain(Row row) throws IOException {
    do {
      int start = at;
      while (at < filled && !endsCell(buffer[at])) {
        at++;
      }
      row.append(buffer, start, at);
      checkLength(row);
    } while (at == filled && fill());
  }

  private boolean endsCell(char c) {
    return c == delimiter || c == '\n' || c == '\r' || (blanks && c == '\t');
  }

  private void readQuoted(Row row) throws IOException {
    at++;
    inQuotes = true;
    for (int c = peek(); c != END; c = peek()) {
      at++;
      if (c != '"') {
        line += c == '\n' ? 1 : 0;
        row.append((char) c);
        checkLength(row);
      } else if (peek() == '"') {
        at++;
        row.append('"');
      } else {
        inQuotes = false;
        skipPadding();
        return;
      }
    }
  }

  private void checkLength(Row row) {
    if (row.openLength() > TableLimits.MAX_CELL_LENGTH) {
      throw refuse(
          row,
          "has a cell above the limit of %,d characters. Is a closing quote missing?",
          TableLimits.MAX_CELL_LENGTH);
    }
    if (row.length() > TableLimits.MAX_ROW_LENGTH) {
      throw refuse(row, "has more than the limit of %,d characters.", TableLimits.MAX_ROW_LENGTH);
    }
  }

  private RuntimeException refuse(Row row, String why, int limit) {
    return DatasetErrors.invalidFile(
        "%s line %d %s".formatted(file, row.line(), String.format(Locale.ROOT, why, limit)));
  }

  private boolean takeDelimiter() throws IOException {
    if (blanks) {
      skipBlanks();
      return !endsLine(peek());
    }
    if (peek() != delimiter) {
      return false;
    }
    at++;
    skipPadding();
    return true;
  }

  private static boolean endsLine(int c) {
    return c == '\n' || c == '\r' || c == END;
  }

  private void skipBlanks() throws IOException {
    while (blanks && (peek() == ' ' || peek() == '\t')) {
      at++;
    }
  }

  /** Blanks between a delimiter and a quote are no part of the cell. */
  private void skipPadding() throws IOException {
    while (!blanks && peek() == ' ') {
      at++;
    }
  }

  private void takeLineEnd() throws IOException {
    if (peek() == '\r') {
      at++;
      line += peek() == '\n' ? 0 : 1;
    }
    if (peek() == '\n') {
      at++;
      line++;
    }
  }

  private int peek() throws IOException {
    return at < filled || fill() ? buffer[at] : END;
  }

  private boolean fill() throws IOException {
    at = 0;
    filled = Math.max(0, in.read(buffer, 0, buffer.length));
    return filled > 0;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
