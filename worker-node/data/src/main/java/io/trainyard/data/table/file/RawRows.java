package io.trainyard.data.table.file;

import java.io.Closeable;
import java.io.IOException;

/** The rows of a table as they are written, each with any number of cells. Not thread-safe. */
public final class RawRows implements Closeable {
  private final CsvParser parser;
  private int rowsToSkip;

  public RawRows(TableText text, TableLayout layout, boolean header) throws IOException {
    this.parser = new CsvParser(text.name(), text.reader(), layout.dialect());
    this.rowsToSkip = header ? layout.rowsBefore() : 0;
  }

  /** Reads the next row that is neither empty nor a comment; returns false after the last one. */
  public boolean read(Row row) throws IOException {
    while (parser.read(row)) {
      if (rowsToSkip > 0) {
        rowsToSkip--;
      } else if (row.filled(1) > 0 && !row.cell(0).toString().startsWith("#")) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void close() throws IOException {
    parser.close();
  }
}
