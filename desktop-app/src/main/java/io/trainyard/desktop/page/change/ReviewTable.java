package io.trainyard.desktop.page.change;

import io.trainyard.desktop.control.TextTable;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/**
 * A table of items with a column of buttons. The selected row takes the keys, and passes the
 * selection on. Use it on the JavaFX thread.
 */
public class ReviewTable<T> extends TextTable<T> {
  private static final double BUTTONS_WIDTH = 230;
  private static final double LETTER_WIDTH = 7;
  private static final int MAX_LETTERS = 20;

  private final DatasetChanges changes;
  private final Function<T, Review> review;

  /**
   * Creates the table without columns.
   *
   * @param name for screen readers
   */
  public ReviewTable(DatasetChanges changes, String name, Function<T, Review> review) {
    super(name);
    this.changes = changes;
    this.review = review;
    getStylesheets().add(StyleSheets.sheet("page/change/change.css"));
    // A filter, because the table takes Enter for itself.
    addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
  }

  private void pressed(KeyEvent key) {
    int at = getSelectionModel().getSelectedIndex();
    if (isFocused() && at >= 0 && review.apply(getItems().get(at)).pressed(key)) {
      key.consume();
      focus(Math.min(at + 1, getItems().size() - 1));
    }
  }

  public void focus(int at) {
    requestFocus();
    getSelectionModel().select(at);
    scrollTo(Math.max(0, at - 2));
  }

  public void addButtons(String title) {
    TableColumn<T, T> column = new TableColumn<>(title);
    column.setCellValueFactory(cell -> new ReadOnlyObjectWrapper<>(cell.getValue()));
    column.setCellFactory(of -> new ButtonsCell());
    column.setSortable(false);
    column.setReorderable(false);
    int letters =
        getItems().stream()
            .map(review)
            .mapToInt(one -> Objects.toString(one.answer(), "").length())
            .max()
            .orElse(0);
    column.setPrefWidth(BUTTONS_WIDTH + LETTER_WIDTH * Math.min(MAX_LETTERS, letters));
    column.visibleProperty().bind(changes.versions().map(Optional::isPresent));
    getColumns().add(column);
  }

  private final class ButtonsCell extends TableCell<T, T> {
    @Override
    protected void updateItem(@Nullable T item, boolean empty) {
      super.updateItem(item, empty);
      setGraphic(item == null || empty ? null : new LabelButtons(review.apply(item), this::select));
    }

    private void select() {
      getTableView().requestFocus();
      getTableView().getSelectionModel().select(getIndex());
    }
  }
}
