package io.trainyard.data.table.format;

import io.trainyard.contract.codec.Csv;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Writes cells as text: commas between cells, texts in quotes. Not thread-safe. */
final class CommaTextWriter implements Closeable {
  private final String name;
  private final Writer out;
  private final List<String> cells = new ArrayList<>();
  private long rowLength;
  private int filledCells;
  private int filledRows;
  private long written;

  CommaTextWriter(String name, Path file) throws IOException {
    this.name = name;
    // This writer replaces half an emoji, which escapes can spell, instead of failing.
    this.out =
        new BufferedWriter(
            new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8));
  }

  /**
   * @param index position of the cell in its row, from 0; cells between the last one and this are
   *     empty
   */
  void cell(int index, String text) {
    if (text.isBlank()) {
      return;
    }
    TableLimits.checkColumns(name, index + 1);
    rowLength += text.length();
    TableLimits.checkRow(name, rowLength);
    while (cells.size() < index) {
      cells.add("");
    }
    cells.add(text);
    filledCells++;
  }

  void row(Collection<String> texts) throws IOException {
    int index = 0;
    for (String text : texts) {
      cell(index++, text);
    }
    endRow();
  }

  void endRow() throws IOException {
    String line = Csv.unixLine(cells, ',');
    out.write(line);
    filledRows += filledCells > 1 ? 1 : 0;
    written += line.length();
    cells.clear();
    rowLength = 0;
    filledCells = 0;
    TableLimits.checkBytes(name, written);
  }

  /** Returns whether at least a header and a row were written. */
  boolean hasTable() {
    return filledRows > 1;
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
