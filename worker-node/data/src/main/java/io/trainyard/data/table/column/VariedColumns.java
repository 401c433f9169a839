package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.table.column.CellShape.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Finds the columns with many different cells that can be inputs after all: thousands of values
 * that repeat, lists and codes with parts.
 */
final class VariedColumns {
  private VariedColumns() {}

  /**
   * Returns whether it is worth reading a column again to count its texts.
   *
   * @param asked whether the user wants it to be a category
   */
  static boolean needsRecount(TableColumn column, boolean asked) {
    ColumnProfile profile = column.profile();
    if (!profile.hasManyTexts()) {
      return false;
    }
    return column.use() == ColumnUse.CATEGORY
        ? asked || !TextDetection.isText(column, false) || form(column) == Form.LIST
        : column.use() == ColumnUse.NUMBER
            && (CodeDetection.hasNumericCodes(column)
                || UninformativeColumns.isIdName(column.name()));
  }

  /** How the cells are built, as far as the name of the column allows. */
  static Form form(TableColumn column) {
    WordSurvey survey = column.profile().survey();
    boolean excluded =
        TextDetection.isTextName(column.name())
            || TextDetection.isOtherName(column.name())
            || column.profile().hasMixedUnits()
            || (UninformativeColumns.isIdName(column.name()) && !survey.repeats());
    return excluded ? Form.PLAIN : survey.shape().form();
  }

  /**
   * Turns such columns into categories, as long as there is room.
   *
   * @param open whether the column with this index may change
   */
  static List<TableColumn> admit(List<TableColumn> columns, IntPredicate open) {
    List<TableColumn> all = new ArrayList<>();
    CategoryRoom room = new CategoryRoom();
    for (TableColumn column : columns) {
      if (!open.test(column.index()) || !isLearnable(column)) {
        all.add(column);
      } else if (room.take(inputs(column), column.profile().cells())) {
        all.add(column.asCategory());
      } else {
        all.add(column.text() ? column : column.leftOut(ImportNote.COLUMN_NO_ROOM.sentence()));
      }
    }
    return all;
  }

  private static boolean isLearnable(TableColumn column) {
    if (column.text()) {
      return form(column) == Form.LIST;
    }
    return column.use() == ColumnUse.LEFT_OUT
        && column.syntax() == null
        && column.profile().survey().frequent().size() > 1
        && (form(column) != Form.PLAIN
            || (column.profile().hasManyTexts() && column.profile().survey().repeats()));
  }

  private static long inputs(TableColumn column) {
    WordSurvey survey = column.profile().survey();
    boolean byValue = survey.repeats() && form(column) != Form.LIST;
    return byValue ? survey.different() : survey.shape().inputs();
  }
}
