package io.trainyard.data.table.leak;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import io.trainyard.data.table.file.TableLayout;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * A table whose columns are understood, and whose rows can be read again.
 *
 * @param label gives the label of a row as a number, the same for one class; NaN if it has none
 */
public record TableScan(
    String file,
    TableLayout layout,
    List<TableColumn> columns,
    UploadOptions options,
    DataRows.Source rows,
    ToDoubleFunction<Row> label) {

  TableColumn labelColumn() {
    return TableColumn.labelAmong(columns);
  }

  long rowCount() {
    return labelColumn().profile().cells();
  }

  /** Returns whether the user said that the column is an input. */
  boolean isAskedInput(TableColumn column) {
    return column.isInput()
        && options.columnUses().keySet().stream()
            .anyMatch(name -> ColumnDetection.find(layout, "columnUses", name) == column.index());
  }

  static boolean isLeftOutByUser(TableColumn column) {
    return column.use() == ColumnUse.LEFT_OUT && column.reason() == null;
  }

  /** The form fields that leave out these columns, besides what the user said about the others. */
  Map<String, String> without(List<TableColumn> unwanted) {
    Map<String, ColumnUse> uses = new TreeMap<>(options.columnUses());
    for (TableColumn column : unwanted) {
      uses.keySet()
          .removeIf(name -> ColumnDetection.find(layout, "columnUses", name) == column.index());
      uses.put(column.name(), ColumnUse.LEFT_OUT);
    }
    return Map.of("columnUses", Json.text(uses));
  }

  /** A column as a word of a command. A name that a shell would change becomes its number. */
  static String inCommand(TableColumn column) {
    return isPlain(column.name()) ? column.name() : Integer.toString(column.index() + 1);
  }

  private static boolean isPlain(String name) {
    return name.matches("[\\p{L}\\d_][\\p{L}\\d_.-]{0,59}") && !name.equals(UploadOptions.NO_GROUP);
  }
}
