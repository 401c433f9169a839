package io.trainyard.desktop.page.models;

import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.score.Score;
import io.trainyard.desktop.control.BestFirstColumn;
import io.trainyard.desktop.control.ColumnHeadings;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.task.UiThread;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.transformation.SortedList;
import javafx.geometry.Pos;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2OutlinedAL;

/** All models. Its highlighted rows are the models that are tried, and no others. */
final class ModelsTable extends TableView<ModelRow> {
  /** The header and three rows. */
  private static final double MIN_HEIGHT = 158;

  private static final double PREF_HEIGHT = 200;

  /** Enough for a size or an age in each language. */
  private static final double MIN_NUMBER_WIDTH = 84;

  /** Enough for the state of a model in training, in each language. */
  private static final double MIN_LABELS_WIDTH = 98;

  private final ModelsViewModel viewModel;
  private final Translations texts;
  private final Clock clock;
  private SharedItems shared;
  private boolean highlighting;

  ModelsTable(ModelsViewModel viewModel, Translations texts, Clock clock) {
    SortedList<ModelRow> sorted = new SortedList<>(viewModel.rows());
    sorted.comparatorProperty().bind(comparatorProperty());
    setItems(sorted);
    shared = sharedItems(viewModel.rows());
    viewModel.rows().addListener((Observable rows) -> UiThread.later(this::rankAgain));
    this.viewModel = viewModel;
    this.texts = texts;
    this.clock = clock;
    setAccessibleText(texts.get("models.all"));
    setMinHeight(MIN_HEIGHT);
    setPrefHeight(PREF_HEIGHT);
    setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
    viewModel.loaded().addListener((listed, before, now) -> showEmpty());
    showEmpty();

    getColumns().add(column(texts.get("models.column.model"), 170, 140, ModelRow::name, "strong"));
    getColumns().add(column(texts.get("models.column.kind"), 160, 112, row -> row.kindText(texts)));
    getColumns().add(column(texts.get("models.column.dataset"), 170, 100, ModelRow::dataset));
    TableColumn<ModelRow, ModelRow> score = scoreColumn();
    getColumns().add(score);
    getColumns().add(number("models.column.size", 86, this::size, ModelRow::bytes, "number"));
    getColumns().add(labelsColumn());
    getColumns()
        .add(
            number(
                "models.column.made",
                110,
                this::age,
                row -> -row.createdAt().toEpochMilli(),
                "number",
                "muted"));
    BestFirstColumn.enable(this, score);
    bindSelection();
  }

  private void bindSelection() {
    getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
    getSelectionModel().getSelectedItems().addListener((Observable change) -> userSelected());
    viewModel.tried().models().addListener((Observable change) -> highlightLater());
  }

  private void userSelected() {
    if (highlighting) {
      return;
    }
    List<String> now = highlighted();
    Stream<String> kept = viewModel.tried().runIds().stream().filter(now::contains);
    viewModel.select(Stream.concat(kept, now.stream()).distinct().toList());
    highlightLater();
  }

  private List<String> highlighted() {
    return getSelectionModel().getSelectedItems().stream()
        .filter(Objects::nonNull)
        .map(ModelRow::runId)
        .toList();
  }

  /** A selection must not change while it tells its listeners. */
  private void highlightLater() {
    UiThread.later(this::highlight);
  }

  private void highlight() {
    List<String> wanted = viewModel.tried().runIds();
    if (Set.copyOf(wanted).equals(Set.copyOf(highlighted()))) {
      return;
    }
    highlighting = true;
    List<String> listed = getItems().stream().map(ModelRow::runId).toList();
    getSelectionModel().clearSelection();
    wanted.stream()
        .mapToInt(listed::indexOf)
        .filter(at -> at >= 0)
        .forEach(getSelectionModel()::select);
    highlighting = false;
  }

  private static SharedItems sharedItems(List<ModelRow> rows) {
    return SharedItems.of(rows, ModelRow::datasetId, ModelRow::estimate);
  }

  private void rankAgain() {
    SharedItems before = shared;
    shared = sharedItems(viewModel.rows());
    if (!shared.equals(before)) {
      getSortOrder().setAll(List.copyOf(getSortOrder()));
    }
  }

  private void showEmpty() {
    setPlaceholder(
        viewModel.loaded().get()
            ? new EmptyStatePanel(
                Material2OutlinedAL.ALL_INBOX,
                texts.get("models.none"),
                texts.get("models.noneHint"))
            : LabelFactory.muted(texts.get("models.awaited")));
  }

  private TableColumn<ModelRow, ModelRow> scoreColumn() {
    EstimateTexts scores = new EstimateTexts(texts);
    TableColumn<ModelRow, ModelRow> column =
        column(
            scores.heading(),
            118,
            118,
            row -> scores.figure(row.estimate(), row.score()),
            "number");
    column.setComparator(
        Comparator.comparing((ModelRow row) -> row.rank(shared), Score.BEST_FIRST).reversed());
    column.getStyleClass().add("right");
    return column;
  }

  private String size(ModelRow row) {
    return row.learning() ? LocalFormats.NONE : texts.formats().bytes(row.bytes());
  }

  private String age(ModelRow row) {
    return texts.formats().ago(row.createdAt(), clock.instant());
  }

  /** A column that sorts by the values and not by their texts. */
  private TableColumn<ModelRow, ModelRow> number(
      String key,
      double width,
      Function<ModelRow, String> text,
      ToDoubleFunction<ModelRow> value,
      String... styles) {
    TableColumn<ModelRow, ModelRow> column =
        column(texts.get(key), width, Math.min(width, MIN_NUMBER_WIDTH), text, styles);
    column.setComparator(Comparator.comparingDouble(value));
    column.getStyleClass().add("right");
    return column;
  }

  private static TableColumn<ModelRow, ModelRow> column(
      String title,
      double width,
      double minWidth,
      Function<ModelRow, String> text,
      String... styles) {
    TableColumn<ModelRow, ModelRow> column = new TableColumn<>(title);
    column.setPrefWidth(width);
    column.setMinWidth(minWidth);
    ColumnHeadings.showInFull(column);
    column.setComparator(Comparator.comparing(text, String.CASE_INSENSITIVE_ORDER));
    column.setCellValueFactory(row -> new SimpleObjectProperty<>(row.getValue()));
    column.setCellFactory(
        of -> {
          TableCell<ModelRow, ModelRow> cell =
              new TableCell<>() {
                @Override
                protected void updateItem(@Nullable ModelRow row, boolean empty) {
                  super.updateItem(row, empty);
                  setText(row == null || empty ? null : text.apply(row));
                }
              };
          cell.getStyleClass().addAll(styles);
          return cell;
        });
    return column;
  }

  private TableColumn<ModelRow, ModelRow> labelsColumn() {
    TableColumn<ModelRow, ModelRow> column = new TableColumn<>(texts.get("models.column.labels"));
    column.setPrefWidth(170);
    column.setMinWidth(MIN_LABELS_WIDTH);
    column.setSortable(false);
    column.setCellValueFactory(row -> new SimpleObjectProperty<>(row.getValue()));
    column.setCellFactory(of -> new LabelsCell());
    return column;
  }

  private final class LabelsCell extends TableCell<ModelRow, ModelRow> {
    @Override
    protected void updateItem(@Nullable ModelRow row, boolean empty) {
      super.updateItem(row, empty);
      if (row == null || empty) {
        setGraphic(null);
        return;
      }
      HBox pills = new HBox(4);
      pills.setAlignment(Pos.CENTER_LEFT);
      if (row.learning()) {
        pills
            .getChildren()
            .add(new StatePill(StatusTone.NEUTRAL, texts.get("models.stillLearning")));
      }
      row.labels()
          .forEach(label -> pills.getChildren().add(new StatePill(StatusTone.SUCCESS, label)));
      setGraphic(pills);
    }
  }
}
