package io.trainyard.desktop.control;

import java.util.Objects;
import javafx.application.Platform;
import javafx.beans.InvalidationListener;
import javafx.beans.Observable;
import javafx.collections.ListChangeListener;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.text.Font;

/** Behaviour that the columns of JavaFX lack. */
public final class TableColumns {
  private static final double PADDING = 20;
  private static final double SORT_ARROW = 20;
  private static final double SCROLL_BAR = 16;

  private TableColumns() {}

  /** Makes the column at least as wide as its heading, with the arrow if it can be sorted. */
  public static void showHeadingInFull(TableColumn<?, ?> column) {

    // As in trainyard.css.
    double heading = LabelFactory.width(column.getText(), Font.font("Inter Medium", 11.5));
    double arrow = column.isSortable() ? SORT_ARROW : 0;
    double width = Math.ceil(heading) + PADDING + arrow;
    column.setMinWidth(Math.max(column.getMinWidth(), width));
  }

  /** Gives a column the width that the others leave, but at least {@code min}. */
  public static <S> void fillWidth(TableView<S> table, TableColumn<S, ?> column, double min) {
    InvalidationListener listener = changed -> fill(table, column, min);
    table.widthProperty().addListener(listener);
    ((Observable) table.getVisibleLeafColumns()).addListener(listener);
    fill(table, column, min);
  }

  private static <S> void fill(TableView<S> table, TableColumn<S, ?> column, double min) {
    double others =
        table.getVisibleLeafColumns().stream()
            .filter(other -> !Objects.equals(other, column))
            .mapToDouble(TableColumn::getWidth)
            .sum();
    column.setPrefWidth(Math.max(min, table.getWidth() - others - SCROLL_BAR));
  }

  /**
   * Sorts a column whose order ascends to the best values. The first click on its heading shows the
   * best rows, and the second the worst. A table would end the sorting with the second click,
   * because it begins with ascending values.
   */
  public static <S> void sortBestFirst(TableView<S> table, TableColumn<S, ?> column) {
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
