package io.trainyard.data.table.format;

import io.trainyard.contract.codec.Csv;
import io.trainyard.data.staging.DatasetErrors;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Writes cells as text: commas between cells, texts in quotes. Not thread-safe. */
final class CommaTextWriter implements Closeable {
  private final String name;
  private final ConversionLimits limits;
  private final Writer out;
  private int column;
  private int filledCells;
  private int filledRows;
  private long written;

  /**
   * @param name name of the original file for messages
   */
  CommaTextWriter(String name, Path file, ConversionLimits limits) throws IOException {
    this.name = name;
    this.limits = limits;
    this.out = Files.newBufferedWriter(file);
  }

  /**
   * Writes a cell.
   *
   * @param index position of the cell in its row, from 0; cells between the last one and this are
   *     empty
   */
  void cell(int index, String text) throws IOException {
    if (text.isBlank()) {
      return;
    }
    if (index >= limits.maxColumns()) {
      throw DatasetErrors.invalidFile(
          String.format(
              Locale.ROOT,
              "%s has more than the limit of %,d columns.",
              name,
              limits.maxColumns()));
    }
    for (; column < index; column++) {
      out.append(',');
    }
    out.append(Csv.quoted(text));
    written += text.length() + 1;
    filledCells++;
  }

  void endRow() throws IOException {
    out.append('\n');
    filledRows += filledCells > 1 ? 1 : 0;
    written += column;
    column = 0;
    filledCells = 0;
    if (written > limits.maxBytes()) {
      throw limits.tooLarge(name);
    }
  }

  /** Whether at least a header and a row were written. */
  boolean hasTable() {
    return filledRows > 1;
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
