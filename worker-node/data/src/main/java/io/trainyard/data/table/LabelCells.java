package io.trainyard.data.table;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.WordIndex;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.tags.StagedTags;
import io.trainyard.data.tags.TagCells;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the labels in a column. All rows of a number are in one class. Not thread-safe. */
public final class LabelCells {
  private final CellParser parser;
  private final List<String> names;
  private final boolean number;
  private final @Nullable StagedTags tags;

  /**
   * @param syntax how the numbers are written in the file; null for classes
   * @param tags null unless the column has tags
   */
  public LabelCells(
      TableColumn column, @Nullable NumericColumnFormat syntax, @Nullable StagedTags tags) {
    this.tags = tags;
    this.number = syntax != null;
    this.parser =
        syntax == null
            ? column.words()
            : ImportCellReader.numberParser(syntax, column, column.unit());
    this.names = number ? List.of(Words.printable(column.name())) : column.words().names();
  }

  /** Returns the bytes that a label takes at the end of a staged row. */
  static int bytes(boolean number) {
    return number ? Double.BYTES : 0;
  }

  public boolean isNumber() {
    return number;
  }

  /**
   * Returns the name of a row's class as most rows write it, a name that is new, or null if the
   * label is missing. Tags are joined, and never missing.
   */
  public @Nullable String name(CharSequence cell) {
    if (tags != null) {
      return String.join(
          TagLabel.JOINER, TagCells.parse(cell.toString(), tags.label().separator()));
    }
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
  public double value(CharSequence cell) {
    String name = name(cell);
    if (name == null) {
      return Double.NaN;
    }
    return tags == null ? parser.parse(cell) : name.hashCode();
  }

  public boolean isValid(String name) {
    return tags == null ? number || ClassNumbering.isValidName(name) : StagedTags.areValid(name);
  }

  /** The class in which the next row of a split is staged. */
  String stage(Split split, String name) {
    return tags == null ? name : tags.add(split, name);
  }

  /** Ends a staged row with its label, if that is a number. */
  void write(CharSequence cell, ByteBuffer row) {
    if (number) {
      row.putDouble(row.capacity() - Double.BYTES, parser.parse(cell));
    }
  }
}
