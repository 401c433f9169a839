package io.trainyard.desktop.page.search;

import io.trainyard.contract.score.Score;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.page.search.LiveRows.Row;
import io.trainyard.desktop.text.ScoreTexts;
import java.util.Comparator;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import org.jspecify.annotations.Nullable;

/** Creates columns for tables with {@link LiveRows}. Cells show texts; sorting uses values. */
final class RowColumns {
  private static final double MIN_TEXT_WIDTH = 80;

  private RowColumns() {}

  /** The word and the colour of a state, and a sentence that explains it. */
  record State(StatusTone tone, String word, String reason) {}

  static <T> TableColumn<Row<T>, T> text(
      String title, double width, Function<T, String> text, String... styles) {
    TableColumn<Row<T>, T> column =
        column(title, width, (cell, data) -> cell.setText(text.apply(data)), styles);
    column.setMinWidth(Math.min(width, MIN_TEXT_WIDTH));
    column.setComparator(Comparator.comparing(text, String.CASE_INSENSITIVE_ORDER));
    return column;
  }

  /** Sorts by the numbers, NaN below all others, and then by the texts. */
  static <T> TableColumn<Row<T>, T> number(
      String title, double width, ToDoubleFunction<T> value, Function<T, String> text) {
    TableColumn<Row<T>, T> column =
        column(title, width, (cell, data) -> cell.setText(text.apply(data)), "number");
    column.getStyleClass().add("right");
    column.setComparator(
        Comparator.<T>comparingDouble(data -> sortable(value.applyAsDouble(data)))
            .thenComparing(text));
    return column;
  }

  /** Returns a column of validation scores, which ascends from missing ones to the best. */
  static <T> TableColumn<Row<T>, T> score(
      ScoreTexts scores, double width, Function<T, @Nullable Score> score) {
    TableColumn<Row<T>, T> column =
        number(scores.get("validation"), width, data -> 0, data -> scores.value(score.apply(data)));
    column.setComparator(
        (first, other) -> Score.BEST_FIRST.compare(score.apply(other), score.apply(first)));
    return column;
  }

  private static double sortable(double value) {
    return Double.isNaN(value) ? Double.NEGATIVE_INFINITY : value;
  }

  static <T> TableColumn<Row<T>, T> state(String title, double width, Function<T, State> state) {
    TableColumn<Row<T>, T> column =
        column(title, width, (cell, data) -> showState(cell, state.apply(data)));
    column.setComparator(Comparator.comparing(data -> state.apply(data).word()));
    return column;
  }

  private static void showState(TableCell<?, ?> cell, State state) {
    StatePill pill = new StatePill(state.tone(), state.word());
    pill.explain(state.reason());
    cell.setGraphic(pill);
  }

  private static <T> TableColumn<Row<T>, T> column(
      String title, double width, BiConsumer<TableCell<?, ?>, T> show, String... styles) {
    TableColumn<Row<T>, T> column = new TableColumn<>(title);
    column.setPrefWidth(width);
    column.setMinWidth(width);
    column.setCellValueFactory(row -> row.getValue().data());
    column.setCellFactory(
        ignored -> {
          TableCell<Row<T>, T> cell = new DataCell<>(show);
          cell.getStyleClass().addAll(styles);
          return cell;
        });
    return column;
  }

  private static final class DataCell<T> extends TableCell<Row<T>, T> {
    private final BiConsumer<TableCell<?, ?>, T> show;

    DataCell(BiConsumer<TableCell<?, ?>, T> show) {
      this.show = show;
    }

    @Override
    protected void updateItem(@Nullable T data, boolean empty) {
      super.updateItem(data, empty);
      setText(null);
      setGraphic(null);
      if (data != null && !empty) {
        show.accept(this, data);
      }
    }
  }
}
