package io.trainyard.desktop.shared.model;

import io.trainyard.contract.internal.label.AnsweredTable;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.label.AnswerCells;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.Node;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Font;

/** Rows with the answer first, then what to know about it, then the user's own cells. */
final class AnsweredRowsView extends TableView<List<String>> {
  static final int MAX_ROWS = 1000;

  /** A table of recordings has a column for each step, and each column slows the view down. */
  private static final int MAX_OWN_COLUMNS = 40;

  /** Measuring is slow, and the widest cell is nearly always among the longest. */
  private static final int MEASURED = 10;

  private static final double PADDING = 30;
  private static final double MAX_WIDTH = 640;

  private final Translations texts;

  AnsweredRowsView(Translations texts) {
    this.texts = texts;
    setAccessibleText(texts.get("models.file.answers"));
    setPlaceholder(new Region());
    getStyleClass().add("assessed-rows");
  }

  void show(AnsweredTable table, ModelDetails model) {
    getItems().setAll(table.first());
    getColumns().clear();
    int mark = table.mark();
    AnswerCells cells = LabelPresenters.of(model.label()).cells(texts);
    String title =
        model
            .items()
            .labelName()
            .map(name -> texts.get("models.file.answerFor", name))
            .orElse(texts.get("result.item.answer"));
    Runnable ownColumns =
        () ->
            IntStream.range(
                    0, Math.min(mark - model.label().answerColumns(1).size(), MAX_OWN_COLUMNS))
                .forEach(at ->
                    addColumn(
                        model.items().heading(texts, table.columns().get(at)), row -> row.get(at)));
    // Series and time say what a forecast is about.
    if (model.containsHistory()) {
      ownColumns.run();
    }
    addColumn(title, row -> cells.value(table.answer(row, cells.count())), "strong");
    addColumn(cells.certaintyTitle(), row -> cells.certainty(table.answer(row, cells.count())));
    if (table.unfamiliar() > 0) {
      addColumn(
          texts.get("models.file.warning"),
          row -> table.isUnfamiliar(row) ? texts.get("models.unfamiliar.short") : "",
          "warning-text");
    }
    if (!model.containsHistory()) {
      ownColumns.run();
    }
    if (table.first().stream().anyMatch(row -> !row.get(mark + 1).isEmpty())) {
      addColumn(texts.get("models.file.notes"), row -> texts.importNotes().of(row.get(mark + 1)));
    }
  }

  /** The answer of the first row, with how sure it is and the notes about it. */
  Node firstAnswer(AnsweredTable table, ModelDetails model) {
    List<String> row = table.first().get(0);
    AnswerCells cells = LabelPresenters.of(model.label()).cells(texts);
    List<String> answer = table.answer(row, cells.count());
    String notes = texts.importNotes().of(row.getLast());
    return new VBox(
        2,
        LabelFactory.wrapped(cells.value(answer), "big-title", "answer"),
        LabelFactory.wrapped((cells.certaintyLine(answer) + "\n" + notes).strip(), "muted"));
  }

  /** Adds a column that fits the current items. Line breaks become spaces. */
  private void addColumn(String title, Function<List<String>, String> text, String... styles) {
    TableColumn<List<String>, String> column = new TableColumn<>(title);
    column.setCellValueFactory(
        cell -> new ReadOnlyStringWrapper(text.apply(cell.getValue()).replaceAll("\\s+", " ")));
    column.setSortable(false);
    column.setReorderable(false);
    column.getStyleClass().addAll(styles);
    Stream<String> longest =
        getItems().stream()
            .map(text)
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .limit(MEASURED);
    double widest =
        Stream.concat(Stream.of(title), longest)
            .mapToDouble(AnsweredRowsView::width)
            .max()
            .orElse(0);
    column.setPrefWidth(Math.min(MAX_WIDTH, PADDING + widest));
    getColumns().add(column);
  }

  private static double width(String cell) {
    return LabelFactory.width(cell.replaceAll("\\s+", " "), Font.font("Inter SemiBold", 13));
  }
}
