package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.ImportNote;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Finds the columns with many different cells that can be learned from after all: thousands of
 * values that repeat.
 */
final class VariedColumns {
  private VariedColumns() {}

  /**
   * Whether it is worth reading a column again to count its texts.
   *
   * @param asked whether the user wants it to be a category
   */
  static boolean needsRecount(TableColumn column, boolean asked) {
    ColumnProfile profile = column.profile();
    if (!profile.hasManyTexts()) {
      return false;
    }
    return column.use() == ColumnUse.CATEGORY
        ? asked || !TextDetection.isText(column, false)
        : column.use() == ColumnUse.NUMBER
            && (CodeDetection.hasNumericCodes(column)
                || UninformativeColumns.isIdName(column.name()));
  }

  /**
   * Makes categories of them, as long as there is room.
   *
   * @param open whether the column with this index may change
   */
  static List<TableColumn> admit(List<TableColumn> columns, IntPredicate open) {
    List<TableColumn> all = new ArrayList<>();
    CategoryRoom room = new CategoryRoom();
    for (TableColumn column : columns) {
      if (!open.test(column.index()) || !isLearnable(column)) {
        all.add(column);
      } else if (room.take(column.profile().survey().different(), column.profile().cells())) {
        all.add(column.asCategory());
      } else {
        all.add(column.leftOut(ImportNote.COLUMN_NO_ROOM.sentence()));
      }
    }
    return all;
  }

  private static boolean isLearnable(TableColumn column) {
    return column.use() == ColumnUse.LEFT_OUT
        && column.syntax() == null
        && column.profile().survey().frequent().size() > 1
        && column.profile().hasManyTexts()
        && column.profile().survey().repeats();
  }
}
