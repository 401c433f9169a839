package io.trainyard.data.table;

import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.cell.WordIndex;
import io.trainyard.data.table.column.ColumnWords;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The names of the classes in a column. Not thread-safe. */
final class TableClasses {
  private final ColumnWords words;
  private final List<String> names;

  TableClasses(ColumnWords words) {
    this.words = words;
    this.names = words.names();
  }

  /**
   * Returns the name of a row's class as most rows write it, a name that is new, or null if the
   * class is missing.
   */
  @Nullable String name(CharSequence cell) {
    double number = words.parse(cell);
    if (Double.isNaN(number)) {
      return null;
    }
    return number == CategoryCells.OTHER
        ? WordIndex.name(cell.toString())
        : names.get((int) number);
  }
}
