package io.trainyard.desktop.page.search;

import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.control.TableColumns;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import javafx.beans.property.ObjectProperty;
import javafx.collections.transformation.SortedList;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableColumn.SortType;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import org.jspecify.annotations.Nullable;

/** The trials of one search with their settings and results, the best first. */
final class TrialsTable extends TableView<ObjectProperty<TrialView>> {
  private static final double REASON_WIDTH = 350;
  private static final double MIN_REASON_WIDTH = 80;

  private final Translations texts;
  private final SearchTexts searchTexts;
  private final LiveRows<TrialView> rows = new LiveRows<>(TrialView::runId);
  private final Label placeholder = LabelFactory.muted("");
  private List<String> keys = List.of();
  private String searchId = "";
  private @Nullable ScoreMetric metric;

  /** {@code open} opens a run by its id. */
  TrialsTable(Translations texts, Consumer<String> open) {
    this.texts = texts;
    this.searchTexts = new SearchTexts(texts);
    SortedList<ObjectProperty<TrialView>> sorted = new SortedList<>(rows.all());
    sorted.comparatorProperty().bind(comparatorProperty());
    setItems(sorted);
    setId("trials-table");
    setAccessibleText(texts.get("search.trials"));
    setPlaceholder(placeholder);
    setRowFactory(view -> row(open));
    addEventHandler(
        KeyEvent.KEY_PRESSED,
        event -> {
          ObjectProperty<TrialView> selected = getSelectionModel().getSelectedItem();
          if (event.getCode() == KeyCode.ENTER && selected != null) {
            event.consume();
            open.accept(selected.get().runId());
          }
        });
  }

  private static TableRow<ObjectProperty<TrialView>> row(Consumer<String> open) {
    TableRow<ObjectProperty<TrialView>> row = new TableRow<>();
    row.setOnMouseClicked(event -> {
      if (event.getButton() == MouseButton.PRIMARY && !row.isEmpty()) {
        open.accept(row.getItem().get().runId());
      }
    });
    return row;
  }

  void show(SearchView search) {
    List<String> varied = TrialChartItems.keys(search);
    // Another search also gets the usual order again.
    if (!varied.equals(keys)
        || metric != search.scoreMetric()
        || !searchId.equals(search.searchId())) {
      metric = search.scoreMetric();
      searchId = search.searchId();
      keys = varied;
      createColumns(search);
    }
    // The list of searches, which is known first, does not contain the trials.
    boolean awaited = search.trials().isEmpty() && search.submittedTrials() > 0;
    placeholder.setText(texts.get(awaited ? "search.awaitedTrials" : "search.noTrials"));
    rows.show(search.trials());
  }

  private void createColumns(SearchView search) {
    Column score =
        number(
            searchTexts.goal(search),
            172,
            trial -> 0,
            trial -> searchTexts.result(search, SearchTexts.result(trial)));
    // Ties go to the trial with more epochs, whose score is more reliable. The search does the
    // same.
    score.setComparator(
        search
            .bestFirst()
            .reversed()
            .thenComparingInt(TrialView::epochs)
            .thenComparing(TrialView::number, Comparator.reverseOrder()));
    score.setSortType(SortType.DESCENDING);
    Column number =
        number(
            texts.get("search.column.trial"),
            56,
            TrialView::number,
            trial -> Integer.toString(trial.number()));
    getColumns().setAll(List.of(number, state(), score));
    keys.forEach(key -> getColumns().add(setting(key)));
    Function<TrialView, String> epochs = trial -> texts.formats().integer(trial.epochs());
    getColumns().add(number(searchTexts.epochs(search), 76, TrialView::epochs, epochs));
    Column reason = reason();
    getColumns().add(reason);
    TableColumns.fillWidth(this, reason, REASON_WIDTH);
    getSortOrder().setAll(List.of(score));
  }

  private Column state() {
    Function<TrialView, String> word =
        trial -> new RunTexts(texts).state(DisplayedState.of(trial.state(), trial.codedReason()));
    Column column =
        new Column(
            texts.get("search.column.state"),
            112,
            (cell, trial) -> {
              StatePill pill = new StatePill(StatusTone.of(trial.state()), word.apply(trial));
              pill.explain(ReasonTexts.of(texts, trial));
              cell.setGraphic(pill);
            });
    column.setComparator(Comparator.comparing(word));
    return column;
  }

  private Column reason() {
    Function<TrialView, String> text = trial -> ReasonTexts.of(texts, trial);
    String title = texts.get("search.column.reason");
    Column column =
        new Column(title, REASON_WIDTH, (cell, trial) -> cell.setText(text.apply(trial)), "muted");
    column.setMinWidth(MIN_REASON_WIDTH);
    column.setComparator(Comparator.comparing(text, String.CASE_INSENSITIVE_ORDER));
    return column;
  }

  /** Values that are not numbers sort below all numbers. */
  private Column setting(String key) {
    return number(
        searchTexts.hyperparameter(key),
        98,
        trial ->
            trial.settings().get(key) instanceof Number number
                ? number.doubleValue()
                : Double.NEGATIVE_INFINITY,
        trial -> searchTexts.value(trial.settings().get(key)));
  }

  /** Sorts by the numbers, and then by the texts. */
  private static Column number(
      String title,
      double width,
      ToDoubleFunction<TrialView> value,
      Function<TrialView, String> text) {
    Column column =
        new Column(title, width, (cell, trial) -> cell.setText(text.apply(trial)), "number");
    column.getStyleClass().add("right");
    column.setComparator(Comparator.comparingDouble(value).thenComparing(text));
    return column;
  }

  private static final class Column extends TableColumn<ObjectProperty<TrialView>, TrialView> {
    Column(String title, double width, BiConsumer<Labeled, TrialView> show, String... styles) {
      super(title);
      setPrefWidth(width);
      setMinWidth(width);
      setCellValueFactory(CellDataFeatures::getValue);
      setCellFactory(column -> new TrialCell(show, styles));
    }
  }

  private static final class TrialCell extends TableCell<ObjectProperty<TrialView>, TrialView> {
    private final BiConsumer<Labeled, TrialView> show;

    TrialCell(BiConsumer<Labeled, TrialView> show, String... styles) {
      this.show = show;
      getStyleClass().addAll(styles);
    }

    @Override
    protected void updateItem(@Nullable TrialView trial, boolean empty) {
      super.updateItem(trial, empty);
      setText(null);
      setGraphic(null);
      if (trial != null && !empty) {
        show.accept(this, trial);
      }
    }
  }
}
