package io.trainyard.desktop.shared.model;

import io.trainyard.contract.model.Remarks;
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
    int mark = table.columns().size() - AnsweredTable.REMARK_COLUMNS;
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
                .forEach(
                    at ->
                        addColumn(
                            model.items().heading(texts, table.columns().get(at)),
                            row -> row.get(at)));
    // Series and time say what a forecast is about.
    if (model.containsHistory()) {
      ownColumns.run();
    }
    addColumn(title, row -> cells.value(answerIn(row, mark, cells)), "strong");
    addColumn(cells.certaintyTitle(), row -> cells.certainty(answerIn(row, mark, cells)));
    if (table.unfamiliar() > 0) {
      addColumn(
          texts.get("models.file.warning"),
          row ->
              row.get(mark).equals(Remarks.cell(true)) ? texts.get("models.unfamiliar.short") : "",
          "warning-text");
    }
    if (!model.containsHistory()) {
      ownColumns.run();
    }
    if (table.first().stream().anyMatch(row -> !row.get(mark + 1).isEmpty())) {
      addColumn(texts.get("models.file.notes"), row -> texts.importNotes().of(row.get(mark + 1)));
    }
  }

  private static List<String> answerIn(List<String> row, int end, AnswerCells cells) {
    return row.subList(end - cells.count(), end);
  }

  /** The answer of the first row, with how sure it is and the notes about it. */
  Node firstAnswer(AnsweredTable table, ModelDetails model) {
    List<String> row = table.first().get(0);
    AnswerCells cells = LabelPresenters.of(model.label()).cells(texts);
    List<String> answer =
        answerIn(row, table.columns().size() - AnsweredTable.REMARK_COLUMNS, cells);
    String notes = texts.importNotes().of(row.get(row.size() - 1));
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
