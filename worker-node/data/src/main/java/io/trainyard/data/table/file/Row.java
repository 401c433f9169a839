package io.trainyard.data.table.file;

import io.trainyard.data.table.cell.CellText;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** One row of a table. It is filled again for the next row. Not thread-safe. */
public final class Row {
  private final CellText cell = new CellText();
  private char[] text = new char[256];
  private int length;
  private int[] ends = new int[16];
  private int cells;
  private long line;

  void begin(long startLine) {
    length = 0;
    cells = 0;
    line = startLine;
  }

  void swap(Row other) {
    char[] otherText = other.text;
    int[] otherEnds = other.ends;
    int otherLength = other.length;
    int otherCells = other.cells;
    long otherLine = other.line;
    other.text = text;
    other.ends = ends;
    other.length = length;
    other.cells = cells;
    other.line = line;
    text = otherText;
    ends = otherEnds;
    length = otherLength;
    cells = otherCells;
    line = otherLine;
  }

  void append(char c) {
    reserve(1);
    text[length++] = c;
  }

  void append(char[] from, int start, int end) {
    reserve(end - start);
    System.arraycopy(from, start, text, length, end - start);
    length += end - start;
  }

  private void reserve(int more) {
    if (length + more > text.length) {
      text = Arrays.copyOf(text, Math.max(2 * text.length, length + more));
    }
  }

  void endCell() {
    if (cells == ends.length) {
      ends = Arrays.copyOf(ends, 2 * cells);
    }
    ends[cells++] = length;
  }

  int length() {
    return length;
  }

  /** The length of the cell that is being read. */
  int openLength() {
    return length - start(cells);
  }

  private int start(int column) {
    return column == 0 ? 0 : ends[column - 1];
  }

  public int size() {
    return cells;
  }

  /** The line on which the row starts, counted from 1. */
  public long line() {
    return line;
  }

  /** Returns a cell; the next call changes it. A row that is too short ends with empty cells. */
  public CellText cell(int column) {
    int known = Math.min(column, cells);
    cell.set(text, start(known), column < cells ? ends[column] : start(known));
    return cell;
  }

  public List<String> texts(int width) {
    return IntStream.range(0, width).mapToObj(column -> cell(column).toString()).toList();
  }

  /** The number of cells that are not empty; counting stops at {@code enough}. */
  int filled(int enough) {
    int filled = 0;
    for (int i = 0; i < cells && filled < enough; i++) {
      filled += cell(i).isEmpty() ? 0 : 1;
    }
    return filled;
  }

  /** The first cell that is not empty; the size if there is none. */
  int firstFilled() {
    int first = 0;
    while (first < cells && cell(first).isEmpty()) {
      first++;
    }
    return first;
  }
}
