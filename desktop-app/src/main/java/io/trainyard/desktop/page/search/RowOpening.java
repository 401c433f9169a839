package io.trainyard.desktop.page.search;

import io.trainyard.desktop.page.search.LiveRows.Row;
import java.util.function.Consumer;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;

/** Opens what a table row shows with a click or Enter. */
final class RowOpening {
  private RowOpening() {}

  static <T> void enable(TableView<Row<T>> table, Consumer<T> open) {
    table.setRowFactory(
        view -> {
          TableRow<Row<T>> row = new TableRow<>();
          row.setOnMouseClicked(
              event -> {
                if (event.getButton() == MouseButton.PRIMARY && !row.isEmpty()) {
                  open.accept(row.getItem().get());
                }
              });
          return row;
        });
    table.addEventHandler(
        KeyEvent.KEY_PRESSED,
        event -> {
          Row<T> selected = table.getSelectionModel().getSelectedItem();
          if (event.getCode() == KeyCode.ENTER && selected != null) {
            event.consume();
            open.accept(selected.get());
          }
        });
  }
}
