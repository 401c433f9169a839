package io.trainyard.data.table.file;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.cell.CellKind;
import io.trainyard.data.table.format.FixedWidthFile;
import java.io.Closeable;
import java.io.IOException;
import org.apache.commons.io.function.IOConsumer;

/**
 * Reads the rows of a table after its header, and leaves out what is no data: empty lines, rules
 * between rows, comments, repeated headers, totals and footers. Not thread-safe.
 */
public final class DataRows implements Closeable {
  /** A second table is told from a footer by its number of rows. */
  private static final int SECOND_TABLE_ROWS = 5;

  private final TableText text;
  private final TableLayout layout;
  private final RaggedRows ragged;
  private final SkippedRows skipped;
  private final CsvParser parser;
  private final RowsBelowData below;

  /** Whether a row was read that has more than a single value. */
  private boolean started;

  private boolean afterEmptyLine;

  /** Whether an empty line stands above the current row. */
  private boolean separate;

  private long secondTableLine;
  private int secondTableWidth;
  private int secondTableRows;
  private int notes;

  /** Receives the rows whose number of cells is not that of the table. */
  @FunctionalInterface
  public interface RaggedRows {
    void add(long line, int cells);
  }

  private DataRows(
      TableText text,
      TableLayout layout,
      RaggedRows ragged,
      SkippedRows skipped,
      CsvParser parser) {
    this.text = text;
    this.layout = layout;
    this.ragged = ragged;
    this.skipped = skipped;
    this.parser = parser;
    this.below = new RowsBelowData(layout, skipped);
  }

  public static DataRows open(
      TableText text, TableLayout layout, RaggedRows ragged, SkippedRows skipped)
      throws IOException {
    CsvParser parser = new CsvParser(text.name(), text.reader(), layout.dialect());
    DataRows rows = new DataRows(text, layout, ragged, skipped, parser);
    Row before = new Row();
    for (int i = 0; i < layout.rowsBefore(); i++) {
      var _ = parser.read(before);
    }
    return rows;
  }

  /** Reads the next row; returns false after the last one. */
  public boolean read(Row row) throws IOException {
    while (readCandidate(row)) {
      if (hasWidth(row)) {
        started = started || row.filled(2) > 1;
        return true;
      }
      ragged.add(row.line(), row.size());
    }
    return false;
  }

  /** Reads the next row that is neither a total nor a note below the table. */
  private boolean readCandidate(Row row) throws IOException {
    while (!below.next(row)) {
      if (!readText(row)) {
        notes += below.clear();
        return false;
      }
      if (!started) {
        below.start(row);
        return true;
      }
      if (!below.hold(row, hasWidth(row), separate)) {
        return true;
      }
    }
    return true;
  }

  private boolean readText(Row row) throws IOException {
    while (parser.read(row)) {
      separate = afterEmptyLine;
      if (row.filled(1) == 0) {
        afterEmptyLine = true;
      } else if (mayBeData(row)) {
        return true;
      }
    }
    if (parser.endedInQuotes()) {
      throw DatasetErrors.invalidFile(
          ReasonCode.OPEN_QUOTE, text.name(), Long.toString(row.line()));
    }
    return false;
  }

  /** The number of rows with text that are no data, such as footers. */
  public int notes() {
    return notes;
  }

  private boolean mayBeData(Row row) {
    if (isRule(row) || isHeader(row)) {
      return false;
    }
    if (layout.dialect().blanks() && isRowCount(row)) {
      notes++;
      return false;
    }
    checkSecondTable(row);
    boolean lone =
        layout.width() > 2 && skipped == SkippedRows.TOTALS_AND_SINGLE_VALUES && row.filled(2) < 2;
    if (hasWidth(row)) {
      notes += lone ? 1 : 0;
      return !lone;
    }
    if (row.cell(0).length() > 0 && row.cell(0).charAt(0) == '#') {
      return false;
    }
    boolean note = lone || row.size() == 1 || secondTableRows > 0;
    notes += note ? 1 : 0;
    return !note;
  }

  /** A delimiter at the end of each line gives one more cell, which is empty. */
  private boolean hasWidth(Row row) {
    int width = layout.width();
    return row.size() == width
        || (row.size() == width + 1 && row.cell(width).isEmpty())
        || (row.size() < width && text.omitsEmptyCells());
  }

  /** Where blanks separate cells, a line such as (60 rows affected) has some, too. */
  private static boolean isRowCount(Row row) {
    StringBuilder line = new StringBuilder();
    for (int column = 0;
        column < row.size() && line.length() < FixedWidthFile.MAX_ROW_COUNT_LENGTH;
        column++) {
      line.append(column == 0 ? "" : " ").append(row.cell(column));
    }
    return FixedWidthFile.isRowCount(line);
  }

  /** A line of dashes, as database clients draw it. */
  private static boolean isRule(Row row) {
    int dashes = 0;
    for (int column = 0; column < row.size(); column++) {
      CharSequence cell = row.cell(column);
      for (int i = 0; i < cell.length(); i++) {
        if ("-+=:|".indexOf(cell.charAt(i)) < 0) {
          return false;
        }
      }
      dashes = Math.max(dashes, cell.length());
    }
    return dashes > 2;
  }

  private boolean isHeader(Row row) {
    if (!layout.header() || row.size() < layout.width()) {
      return false;
    }
    for (int column = 0; column < layout.width(); column++) {
      String name = layout.names().get(column);
      if (!layout.unnamed().get(column) && !name.contentEquals(row.cell(column))) {
        return false;
      }
    }
    return true;
  }

  private void checkSecondTable(Row row) {
    boolean title = row.size() == 1 && layout.width() > 2;
    if (row.filled(2) < 2 && (title || afterEmptyLine)) {
      afterEmptyLine = true;
      return;
    }
    if (afterEmptyLine && startsTable(row)) {
      secondTableLine = row.line();
      secondTableWidth = row.size();
      secondTableRows = 0;
    }
    afterEmptyLine = false;
    secondTableRows = row.size() == secondTableWidth ? secondTableRows + 1 : 0;
    if (secondTableRows == SECOND_TABLE_ROWS) {
      throw DatasetErrors.invalidFile(
              "%s holds two tables; the second starts on line %d. Save each in a file of its own."
                  .formatted(text.name(), secondTableLine))
          .withReason(ReasonCode.SEVERAL_TABLES, text.name());
    }
    secondTableWidth = secondTableRows == 0 ? 0 : secondTableWidth;
  }

  /** Returns whether the row has another length, or words in all columns of numbers. */
  private boolean startsTable(Row row) {
    if (!hasWidth(row)) {
      return row.size() > 1;
    }
    return !layout.numeric().isEmpty()
        && layout.numeric().stream().allMatch(c -> CellKind.of(row.cell(c)) == CellKind.WORDS);
  }

  @Override
  public void close() throws IOException {
    parser.close();
  }

  @FunctionalInterface
  public interface Source {
    DataRows open() throws IOException;

    /** Passes on all rows. The same object is filled again for the next one. */
    default void forEach(IOConsumer<Row> action) throws IOException {
      try (DataRows rows = open()) {
        for (Row row = new Row(); rows.read(row); ) {
          action.accept(row);
        }
      }
    }
  }
}
