package io.trainyard.desktop.control;

import javafx.application.Platform;
import javafx.collections.ListChangeListener;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

/**
 * Sorts a column whose order ascends to the best values. The first click on its heading shows the
 * best rows, and the second the worst. A table would end the sorting with the second click, because
 * it begins with ascending values. Use it on the JavaFX thread.
 */
public final class BestFirstColumn {
  private BestFirstColumn() {}

  public static <S> void enable(TableView<S> table, TableColumn<S, ?> column) {
    ListChangeListener<TableColumn<S, ?>> listener =
        change -> {
          while (change.next()) {
            if (change.getAddedSubList().contains(column)) {
              column.setSortType(TableColumn.SortType.DESCENDING);
            }
            if (change.getList().isEmpty() && change.getRemoved().contains(column)) {
              Platform.runLater(() -> sortAscending(table, column));
            }
          }
        };
    table.getSortOrder().addListener(listener);
  }

  private static <S> void sortAscending(TableView<S> table, TableColumn<S, ?> column) {
    if (table.getSortOrder().isEmpty()) {
      table.getSortOrder().add(column);
      column.setSortType(TableColumn.SortType.ASCENDING);
    }
  }
}
