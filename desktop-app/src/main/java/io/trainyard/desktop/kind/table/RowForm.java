package io.trainyard.desktop.kind.table;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.ItemInput;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.animation.PauseTransition;
import javafx.event.ActionEvent;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A form with the input columns of a model, filled with a row of its training data, or without that
 * with invented values. It predicts again shortly after each change, and at once on Enter.
 */
final class RowForm implements ItemInput {
  private static final Duration TYPING_PAUSE = Duration.millis(250);
  private static final double NAME_WIDTH = 110;

  private final Translations texts;
  private final Consumer<Map<String, @Nullable Object>> onChange;
  private final List<RowField> fields = new ArrayList<>();
  private final GridPane grid = new GridPane();
  private final PauseTransition pause = new PauseTransition(TYPING_PAUSE);
  private final TitledCard card;
  private @Nullable TablePreparation shown;
  private Map<String, String> stored = Map.of();

  /** {@code onChange} receives the cells by column name. */
  RowForm(Translations texts, Consumer<Map<String, @Nullable Object>> onChange, Node openFile) {
    this.texts = texts;
    this.onChange = onChange;
    pause.setOnFinished(event -> ask());
    ColumnConstraints names = new ColumnConstraints(NAME_WIDTH);
    ColumnConstraints controls = new ColumnConstraints();
    controls.setHgrow(Priority.ALWAYS);
    grid.getColumnConstraints().setAll(names, controls);
    grid.addEventHandler(ActionEvent.ACTION, enter -> ask());
    grid.setHgap(10);
    grid.setVgap(6);
    grid.getStyleClass().add("row-form");
    ScrollPane scroll = Nodes.scrolling(grid);
    VBox.setVgrow(scroll, Priority.ALWAYS);
    FlowPane buttons =
        new FlowPane(
            8,
            8,
            Buttons.of(
                texts.get("models.row.example"), () -> fields.forEach(RowField::showExample)),
            Buttons.of(texts.get("models.clear"), () -> fields.forEach(RowField::clear)),
            openFile);
    card = new TitledCard(texts.get("models.row"), scroll, buttons);
    card.getStyleClass().add("drawing-card");
    card.setId("row-form");
    card.note().setText(texts.get("models.orDropFile"));
  }

  @Override
  public Node node() {
    return card;
  }

  List<RowField> fields() {
    return fields;
  }

  /** Shows the columns and asks about their example. */
  void show(TablePreparation table) {
    build(table);
    ask();
  }

  @Override
  public void startWith(Map<String, String> row) {
    if (shown != null && fields.stream().map(RowField::name).allMatch(row::containsKey)) {
      stored = row;
      show(shown);
    }
  }

  /** Shows the same columns as another model knows them, which may have other words. */
  @Override
  public void keepFor(ModelItems items) {
    if (items instanceof TableItems rows && !rows.table().equals(shown)) {
      Map<String, @Nullable Object> cells = cells();
      build(rows.table());
      fields.forEach(field -> field.show(Objects.toString(cells.get(field.name()), "")));
      ask();
    }
  }

  @Override
  public void stop() {
    pause.stop();
  }

  @Override
  public void markUnreadable(List<String> columns) {
    fields.forEach(field -> field.markUnreadable(columns.contains(field.name()), texts));
  }

  private void build(TablePreparation table) {
    shown = table;
    grid.getChildren().clear();
    String title = stored.isEmpty() ? "models.row.invented" : "models.row";
    card.setTitle(texts.get(table.inputs().isEmpty() ? "models.text" : title));
    fields.clear();
    table.texts().forEach(this::addText);
    for (InputColumn input : table.inputs()) {
      RowField field = new RowField(input, texts, pause::playFromStart);
      Label name = LabelFactory.wrapped(input.name(), "field-label", "column-name");
      GridPane.setValignment(name, VPos.TOP);
      name.setLabelFor(field.control());

      grid.addRow(grid.getRowCount(), name, field.withNote());
      fields.add(field);
    }
    fields.forEach(
        field -> Optional.ofNullable(stored.get(field.name())).ifPresent(field::startWith));
  }

  /** Sentences get the whole width, below their name. */
  private void addText(TextColumn column) {
    RowField field = new RowField(column, pause::playFromStart);
    Label name = LabelFactory.of(column.name(), "field-label");
    name.setLabelFor(field.control());
    grid.add(new VBox(4, name, field.control()), 0, grid.getRowCount(), 2, 1);
    fields.add(field);
  }

  private void ask() {
    pause.stop();
    onChange.accept(cells());
  }

  private Map<String, @Nullable Object> cells() {
    Map<String, @Nullable Object> cells = new LinkedHashMap<>();
    fields.forEach(field -> cells.put(field.name(), field.value()));
    return cells;
  }
}
