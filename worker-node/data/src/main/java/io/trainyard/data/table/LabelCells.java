package io.trainyard.data.table;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.WordIndex;
import io.trainyard.data.table.column.TableColumn;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the labels in a column. All rows of a number are in one class. Not thread-safe. */
final class LabelCells {
  private final CellParser parser;
  private final List<String> names;
  private final boolean number;

  /**
   * @param syntax how the numbers are written in the file; null for classes
   */
  LabelCells(TableColumn column, @Nullable NumericColumnFormat syntax) {
    this.number = syntax != null;
    this.parser =
        syntax == null
            ? column.words()
            : ImportCellReader.numberParser(syntax, column.gapNumbers());
    this.names = number ? List.of(Words.printable(column.name())) : column.words().names();
  }

  /** The room for a label at the end of a staged row. */
  static int bytes(boolean number) {
    return number ? Double.BYTES : 0;
  }

  boolean isNumber() {
    return number;
  }

  /**
   * Returns the name of a row's class as most rows write it, a name that is new, or null if the
   * label is missing.
   */
  @Nullable String name(CharSequence cell) {
    double value = parser.parse(cell);
    if (Double.isNaN(value) || Math.abs(value) > NumberLabel.MAX_VALUE) {
      return null;
    }
    if (number) {
      return names.get(0);
    }
    return value == CategoryCells.OTHER ? WordIndex.name(cell.toString()) : names.get((int) value);
  }

  /** The number, or one that stands for the class; NaN if the label is missing. */
  double value(CharSequence cell) {
    return name(cell) == null ? Double.NaN : parser.parse(cell);
  }

  /** Ends a staged row with its label, if that is a number. */
  void write(CharSequence cell, ByteBuffer row) {
    if (number) {
      row.putDouble(row.capacity() - Double.BYTES, parser.parse(cell));
    }
  }
}
