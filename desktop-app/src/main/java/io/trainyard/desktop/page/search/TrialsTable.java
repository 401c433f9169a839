package io.trainyard.desktop.page.search;

import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.TableColumns;
import io.trainyard.desktop.page.search.LiveRows.Row;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import javafx.collections.transformation.SortedList;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableColumn.SortType;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;

/** The trials of one search with their settings and results, the best first. */
final class TrialsTable extends TableView<Row<TrialView>> {
  private static final double REASON_WIDTH = 350;

  private final Translations texts;
  private final SearchTexts searchTexts;
  private final LiveRows<TrialView> rows = new LiveRows<>(TrialView::runId);
  private final Label placeholder = LabelFactory.muted("");
  private List<String> keys = List.of();
  private ScoreTexts scores;

  /** {@code open} opens a run by its id. */
  TrialsTable(Translations texts, Consumer<String> open) {
    this.texts = texts;
    this.searchTexts = new SearchTexts(texts);
    this.scores = ScoreTexts.usual(texts);
    SortedList<Row<TrialView>> sorted = new SortedList<>(rows.all());
    sorted.comparatorProperty().bind(comparatorProperty());
    setItems(sorted);
    setId("trials-table");
    setAccessibleText(texts.get("search.trials"));
    setPlaceholder(placeholder);
    setRowFactory(view -> row(open));
    addEventHandler(
        KeyEvent.KEY_PRESSED,
        event -> {
          Row<TrialView> selected = getSelectionModel().getSelectedItem();
          if (event.getCode() == KeyCode.ENTER && selected != null) {
            event.consume();
            open.accept(selected.get().runId());
          }
        });
  }

  private static TableRow<Row<TrialView>> row(Consumer<String> open) {
    TableRow<Row<TrialView>> row = new TableRow<>();
    row.setOnMouseClicked(
        event -> {
          if (event.getButton() == MouseButton.PRIMARY && !row.isEmpty()) {
            open.accept(row.getItem().get().runId());
          }
        });
    return row;
  }

  void show(SearchView search) {
    List<String> varied = TrialChartItems.keys(search);
    if (getColumns().isEmpty() || !varied.equals(keys) || scores.metric() != search.scoreMetric()) {
      scores = searchTexts.scores(search);
      keys = varied;
      createColumns();
    }
    // The list of searches, which is known first, does not contain the trials.
    boolean awaited = search.trials().isEmpty() && search.submittedTrials() > 0;
    placeholder.setText(texts.get(awaited ? "search.awaitedTrials" : "search.noTrials"));
    rows.show(search.trials());
  }

  private void createColumns() {
    TableColumn<Row<TrialView>, TrialView> score =
        RowColumns.score(scores, 172, trial -> scores.ofTrial(trial.validationScore()));
    // Among equally good trials, those with more epochs are surer, and the search prefers them.
    score.setComparator(
        score
            .getComparator()
            .thenComparingInt(TrialView::epochs)
            .thenComparing(TrialView::number, Comparator.reverseOrder()));
    score.setSortType(SortType.DESCENDING);
    getColumns()
        .setAll(
            List.of(
                RowColumns.number(
                    texts.get("search.column.trial"),
                    56,
                    TrialView::number,
                    trial -> Integer.toString(trial.number())),
                RowColumns.state(texts.get("search.column.state"), 112, searchTexts::state),
                score));
    keys.forEach(key -> getColumns().add(setting(key)));
    getColumns()
        .add(
            RowColumns.number(
                texts.get("search.column.epochs"),
                76,
                TrialView::epochs,
                trial -> texts.formats().integer(trial.epochs())));
    TableColumn<Row<TrialView>, TrialView> reason =
        RowColumns.text(
            texts.get("search.column.reason"),
            REASON_WIDTH,
            trial -> ReasonTexts.of(texts, trial),
            "muted");
    getColumns().add(reason);
    TableColumns.fillWidth(this, reason, REASON_WIDTH);
    getSortOrder().setAll(List.of(score));
  }

  private TableColumn<Row<TrialView>, TrialView> setting(String key) {
    return RowColumns.number(
        searchTexts.hyperparameter(key),
        98,
        trial ->
            trial.settings().get(key) instanceof Number number ? number.doubleValue() : Double.NaN,
        trial -> searchTexts.value(trial.settings().get(key)));
  }
}
