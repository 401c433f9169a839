package io.trainyard.desktop.page.compare;

import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.Curve;
import io.trainyard.client.compare.NetworkComparison;
import io.trainyard.client.compare.Outcome;
import io.trainyard.client.compare.Setting;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.geometry.HPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.shape.Circle;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/**
 * Shows the compared runs, one column for each: first how good they are, then in which settings
 * they differ, then the other results.
 */
final class CompareTable extends GridPane {
  private static final double DOT = 4;

  /** What a comparison has for a setting that a run does not have. */
  private static final String NO_VALUE = "-";

  private final Translations texts;
  private final ActiveTheme theme;
  private final DoubleProperty scrolled = new SimpleDoubleProperty();
  private int row;

  CompareTable(Translations texts, ActiveTheme theme) {
    this.texts = texts;
    this.theme = theme;
    getStyleClass().add("compare-table");
  }

  /** Keeps the names of the runs in view while this pane scrolls the table. */
  void keepHeadsIn(ScrollPane scroll) {
    scrolled.bind(scroll.viewportBoundsProperty().map(view -> -view.getMinY()));
  }

  /**
   * Shows a comparison.
   *
   * @param cluster has the names of datasets and of other runs
   */
  void show(
      Comparison comparison,
      NetworkComparison networks,
      List<ComparedRun> runs,
      ClusterSnapshot cluster) {
    getChildren().clear();
    getColumnConstraints().clear();
    row = 0;
    columns(comparison.outcomes().size());
    heads(comparison, runs);
    EstimateComparison expected =
        new EstimateComparison(
            texts,
            comparison.outcomes().stream().map(outcome -> cluster.run(outcome.runId())).toList());
    List<String> ids = comparison.outcomes().stream().map(Outcome::runId).toList();
    for (Ranking ranking : comparison.rankings()) {
      long items = ranking.best().estimate().items();
      if (comparison.replacesEstimates(ranking)) {
        cells(texts.get("compare.shared", items), expected.scores(ranking, ids));
      }
      cells(texts.get("compare.difference", items), expected.differences(ranking, ids));
    }
    results(texts.get("compare.expected"), expected.estimates());
    LocalFormats formats = texts.formats();
    List<ScoreMetric> metrics =
        comparison.outcomes().stream().map(Outcome::scoreMetric).distinct().toList();
    results(texts.get("compare.stored"), ids.stream().map(id -> stored(id, cluster)).toList());
    comparison.differing().stream()
        .filter(setting -> !networks.replaces(setting))
        .forEach(setting -> setting(setting, cluster));
    if (comparison.differing().isEmpty()) {
      Label same = LabelFactory.of(texts.get("compare.same"), "compare-name");
      add(same, 0, row++, comparison.outcomes().size() + 1, 1);
    }
    networks(networks, ids);
    if (comparison.outcomes().stream().anyMatch(outcome -> outcome.stoppedAfter() != null)) {
      cells(
          texts.get("compare.stopped"),
          comparison.outcomes().stream().map(outcome -> stop(outcome.stoppedAfter())).toList());
    }
    // The test items are a part of those of an estimate, and would give the model a second score.
    for (ScoreMetric metric : metrics) {
      test(
          comparison,
          metric,
          o ->
              o.scoreMetric() == metric && o.estimate() == null
                  ? of(o.testScore(), Score::value)
                  : null);
    }
    test(comparison, ScoreMetric.LOSS, Outcome::testLoss);
    for (ScoreMetric metric : metrics) {
      validation(comparison, metric, o -> o.scoreMetric() == metric ? o.validationScores() : null);
    }
    validation(comparison, ScoreMetric.LOSS, Outcome::validationLoss);
    curve(comparison, texts.get("compare.figure.trainLoss"), Outcome::trainLoss, formats::loss);
    single(comparison, "speed", Outcome::imagesPerSecond, v -> formats.integer(Math.round(v)));
    single(
        comparison,
        "took",
        Outcome::seconds,
        v -> formats.duration(Duration.ofMillis(Math.round(v * 1000))));
  }

  private void networks(NetworkComparison networks, List<String> ids) {
    for (NetworkComparison.Difference difference : networks.differences()) {
      results(
          texts.get("compare.layers", String.join(", ", difference.after())),
          ids.stream()
              .map(id -> difference.layers().getOrDefault(id, ""))
              .map(layers -> layers.isEmpty() ? LocalFormats.NONE : layers)
              .toList());
    }
    results(
        texts.get("layers.column.parameters"),
        ids.stream()
            .map(networks.parameters()::get)
            .map(count -> count == null ? LocalFormats.NONE : texts.formats().integer(count))
            .toList());
  }

  /** Such a run has the estimate of one model, and the curves of another. */
  private String stored(String runId, ClusterSnapshot cluster) {
    return cluster
        .run(runId)
        .map(RunView::result)
        .filter(RunResult::keptFrozenEncoder)
        .map(result -> texts.get("compare.stored.frozen"))
        .orElse(LocalFormats.NONE);
  }

  private void setting(Setting setting, ClusterSnapshot cluster) {
    Optional<HyperparameterDefinition<?>> known =
        Optional.ofNullable(setting.hyperparameter()).flatMap(HyperparameterCatalog::find);
    String key = setting.key().name().toLowerCase(Locale.ROOT);
    HyperparameterTexts names = new HyperparameterTexts(texts);
    cells(
        known.map(names::label).orElseGet(() -> texts.get("compare.setting." + key)),
        setting.values().stream()
            .map(
                value ->
                    known
                        .flatMap(definition -> definition.type().fromText(value))
                        .map(names::value)
                        .orElseGet(() -> named(setting.key(), value, cluster)))
            .toList());
  }

  private String named(Setting.Key key, String value, ClusterSnapshot cluster) {
    return key == Setting.Key.PARENT && !value.equals(NO_VALUE)
        ? cluster.run(value).map(RunTexts::name).orElseGet(() -> RunTexts.shortId(value))
        : local(cluster.datasets().replaceIds(value));
  }

  private String stop(@Nullable Integer epoch) {
    return epoch == null ? LocalFormats.NONE : texts.get("compare.stoppedAfter", epoch);
  }

  /** Formats learning rates, which arrive as Java prints them, in the chosen language. */
  private String local(String value) {
    if (value.equals(NO_VALUE)) {
      return LocalFormats.NONE;
    }
    return value.matches("\\d+\\.\\d+(E-?\\d+)?")
        ? texts.formats().shortest(Double.parseDouble(value))
        : value;
  }

  private void columns(int runs) {
    ColumnConstraints names = new ColumnConstraints();
    names.setMinWidth(190);
    names.setMaxWidth(360);
    getColumnConstraints().add(names);
    for (int i = 0; i < runs; i++) {
      ColumnConstraints column = new ColumnConstraints();
      column.setPrefWidth(90);
      column.setMaxWidth(300);
      column.setHgrow(Priority.ALWAYS);
      column.setHalignment(HPos.RIGHT);
      column.setMinWidth(90);
      getColumnConstraints().add(column);
    }
  }

  private void heads(Comparison comparison, List<ComparedRun> runs) {
    Region backdrop = new Region();
    backdrop.getStyleClass().add("compare-heads");
    add(pinned(backdrop), 0, row, comparison.outcomes().size() + 1, 1);
    int column = 1;
    for (Outcome outcome : comparison.outcomes()) {
      Label head = LabelFactory.of(RunTexts.shortId(outcome.runId()), "compare-head");
      head.setWrapText(true);
      head.setTextAlignment(TextAlignment.RIGHT);
      head.setMinHeight(Label.USE_PREF_SIZE);
      runs.stream()
          .filter(run -> run.runId().equals(outcome.runId()))
          .findFirst()
          .ifPresent(
              run -> {
                head.setText(run.label());
                head.setGraphic(new Circle(DOT, theme.palette().series(run.colour())));
              });
      add(pinned(head), column++, row);
    }
    row++;
  }

  private Node pinned(Node head) {
    head.translateYProperty().bind(scrolled);
    head.setViewOrder(-1);
    return head;
  }

  private void test(
      Comparison comparison, ScoreMetric metric, Function<Outcome, @Nullable Double> value) {
    ScoreTexts scores = new ScoreTexts(texts, metric);
    row(comparison, scores.get("test"), value, scores::value);
  }

  private void validation(
      Comparison comparison, ScoreMetric metric, Function<Outcome, @Nullable Curve> curve) {
    ScoreTexts scores = new ScoreTexts(texts, metric);
    curve(
        comparison,
        texts.get("compare.inTraining", scores.get("validation")),
        curve,
        scores::value);
  }

  private void curve(
      Comparison comparison,
      String name,
      Function<Outcome, @Nullable Curve> curve,
      DoubleFunction<String> format) {
    row(comparison, texts.get("compare.best", name), o -> of(curve.apply(o), Curve::best), format);
    row(comparison, texts.get("compare.last", name), o -> of(curve.apply(o), Curve::last), format);
  }

  private static <T> @Nullable Double of(@Nullable T result, Function<T, Double> which) {
    return result == null ? null : which.apply(result);
  }

  private void single(
      Comparison comparison,
      String key,
      Function<Outcome, @Nullable Double> value,
      DoubleFunction<String> format) {
    row(comparison, texts.get("compare.figure." + key), value, format);
  }

  private void row(
      Comparison comparison,
      String name,
      Function<Outcome, @Nullable Double> value,
      DoubleFunction<String> format) {
    results(
        name,
        comparison.outcomes().stream()
            .map(value)
            .map(v -> v == null ? LocalFormats.NONE : format.apply(v))
            .toList());
  }

  /** Adds a row unless none of the runs has this result. */
  private void results(String name, List<String> results) {
    if (results.stream().anyMatch(result -> !result.equals(LocalFormats.NONE))) {
      cells(name, results);
    }
  }

  private void cells(String name, List<String> values) {
    Label label = LabelFactory.wrapped(name, "compare-name");
    add(label, 0, row);
    int column = 1;
    for (String value : values) {
      Label cell = LabelFactory.of(value, "compare-value");
      cell.setWrapText(true);
      cell.setMinHeight(Label.USE_PREF_SIZE);
      cell.setTextAlignment(TextAlignment.RIGHT);
      add(cell, column++, row);
    }
    row++;
  }
}
