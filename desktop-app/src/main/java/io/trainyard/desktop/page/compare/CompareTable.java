package io.trainyard.desktop.page.compare;

import static io.trainyard.desktop.text.LocalFormats.NONE;

import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.Curve;
import io.trainyard.client.compare.NetworkComparison;
import io.trainyard.client.compare.Outcome;
import io.trainyard.client.compare.Setting;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.ScriptTexts;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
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
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2MZ;

/**
 * Shows the compared runs, one column for each: first how good they are, then in which settings
 * they differ, then the other results.
 */
final class CompareTable extends GridPane {
  private static final double DOT = 4;
  private static final int MAX_METRICS = 30;
  private static final String REST_OF_HASH = "(?<=^.{8})\\w+";

  /** What a comparison has for a setting that a run does not have. */
  private static final String NO_VALUE = "-";

  private final Translations texts;
  private final ActiveTheme theme;
  private final DoubleProperty scrolled = new SimpleDoubleProperty();
  private List<Outcome> outcomes = List.of();
  private int row;

  CompareTable(Translations texts, ActiveTheme theme) {
    this.texts = texts;
    this.theme = theme;
    getStyleClass().add("compare-table");
  }

  /** Keeps the names of the runs in view while this pane scrolls the table. */
  void keepHeadsIn(ScrollPane scroll) {
    scrolled.bind(
        Bindings.createDoubleBinding(
            () ->
                Math.rint(
                    scroll.getVvalue()
                        * Math.max(0, getHeight() - scroll.getViewportBounds().getHeight())),
            scroll.vvalueProperty(),
            scroll.viewportBoundsProperty(),
            heightProperty()));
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
    row = 0;
    outcomes = comparison.outcomes();
    columns();
    heads(runs);
    estimates(comparison, cluster);
    ScriptRows scripts = ScriptRows.of(texts, runs, cluster);
    metrics(scripts, scripts.mainMetrics());
    comparison.differing().stream()
        .filter(setting -> !ScriptRows.repeats(setting, comparison.differing()))
        .filter(setting -> !networks.replaces(setting))
        .forEach(setting -> setting(setting, cluster));
    if (comparison.differing().isEmpty()) {
      add(LabelFactory.of(texts.get("compare.same"), "compare-name"), 0, row++, REMAINING, 1);
    }
    for (NetworkComparison.Difference difference : networks.differences()) {
      String name = texts.get("compare.layers", String.join(", ", difference.after()));
      row(name, o -> difference.layers().get(o.runId()), it -> it.isEmpty() ? NONE : it);
    }
    row(
        texts.get("layers.column.parameters"),
        o -> networks.parameters().get(o.runId()),
        texts.formats()::integer);
    results();
    metrics(scripts, scripts.otherMetrics());
  }

  private void metrics(ScriptRows scripts, List<String> names) {
    for (String name : names.stream().limit(MAX_METRICS).toList()) {
      for (ScriptRows.Row metric : scripts.rows(name)) {
        Function<Outcome, @Nullable Double> value = o -> metric.values().get(o.runId());
        List<Label> cells = row(metric.title(), value, new ScriptTexts(texts)::value);
        for (int i = 0; i < cells.size(); i++) {
          if (metric.best() != null && metric.best().equals(value.apply(outcomes.get(i)))) {
            markBest(cells.get(i));
          }
        }
      }
    }
    if (names.size() > MAX_METRICS) {
      String more = texts.get("script.moreMetrics", names.size() - MAX_METRICS);
      add(LabelFactory.of(more, "compare-name"), 0, row++, REMAINING, 1);
    }
  }

  private void markBest(Label cell) {
    cell.getStyleClass().add("compare-best");
    cell.setGraphic(new FontIcon(Material2MZ.STAR));
    cell.setAccessibleText(texts.get("compare.best", cell.getText()));
  }

  private void estimates(Comparison comparison, ClusterSnapshot cluster) {
    List<String> ids = outcomes.stream().map(Outcome::runId).toList();
    EstimateComparison expected =
        new EstimateComparison(texts, ids.stream().map(cluster::run).toList());
    for (Ranking ranking : comparison.rankings()) {
      long items = ranking.best().estimate().items();
      if (comparison.replacesEstimates(ranking)) {
        cells(texts.get("compare.shared", items), expected.scores(ranking, ids));
      }
      cells(texts.get("compare.difference", items), expected.differences(ranking, ids));
    }
    cells(texts.get("compare.expected"), expected.estimates());
    // Such a run has the estimate of one model, and the curves of another.
    row(
        texts.get("compare.stored"),
        o -> cluster.run(o.runId()).map(RunView::result).orElse(null),
        result -> result.keptFrozenEncoder() ? texts.get("compare.stored.frozen") : NONE);
  }

  private void results() {
    LocalFormats formats = texts.formats();
    List<ScoreMetric> metrics = outcomes.stream().map(Outcome::scoreMetric).distinct().toList();
    row(
        texts.get("compare.stopped"),
        Outcome::stoppedAfter,
        epoch -> texts.get("compare.stoppedAfter", epoch));
    // The test items are a part of those of an estimate, and would give the model a second score.
    for (ScoreMetric metric : metrics) {
      ScoreTexts scores = new ScoreTexts(texts, metric);
      row(
          scores.get("test"),
          o -> o.scoreMetric() == metric && o.estimate() == null ? o.testScore() : null,
          score -> scores.value(score.value()));
    }
    row(texts.get("score.loss.test"), Outcome::testLoss, formats::loss);
    for (ScoreMetric metric : metrics) {
      validation(metric, o -> o.scoreMetric() == metric ? o.validationScores() : null);
    }
    validation(ScoreMetric.LOSS, Outcome::validationLoss);
    curve(texts.get("compare.figure.trainLoss"), Outcome::trainLoss, formats::loss);
    row(
        texts.get("compare.figure.speed"),
        Outcome::imagesPerSecond,
        speed -> formats.integer(Math.round(speed)));
    row(
        texts.get("compare.figure.took"),
        Outcome::seconds,
        seconds -> formats.duration(Duration.ofMillis(Math.round(seconds * 1000))));
  }

  private void setting(Setting setting, ClusterSnapshot cluster) {
    Optional<HyperparameterDefinition<?>> known =
        Optional.ofNullable(setting.hyperparameter()).flatMap(HyperparameterCatalog::find);
    String own = setting.hyperparameter();
    if (own != null && known.isEmpty()) {
      // The settings of scripts stay in their own words.
      Stream<String> values = setting.values().stream().map(it -> it.equals(NO_VALUE) ? NONE : it);
      cells(
          own.startsWith("config.")
              ? own.replaceFirst("config.", "")
              : texts.sentences().get("fact." + own),
          values.map(it -> own.equals("commit") ? it.replaceFirst(REST_OF_HASH, "") : it).toList());
      return;
    }
    String key = setting.key().name().toLowerCase(Locale.ROOT);
    HyperparameterTexts names = new HyperparameterTexts(texts);
    cells(
        known.map(names::label).orElseGet(() -> texts.get("compare.setting." + key)),
        setting.values().stream()
            .map(value ->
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

  /** Formats learning rates, which arrive as Java prints them, in the chosen language. */
  private String local(String value) {
    if (value.equals(NO_VALUE)) {
      return NONE;
    }
    return value.matches("\\d+\\.\\d+(E-?\\d+)?")
        ? texts.formats().shortest(Double.parseDouble(value))
        : value;
  }

  private void columns() {
    ColumnConstraints names = new ColumnConstraints();
    names.setMinWidth(190);
    names.setMaxWidth(360);
    getColumnConstraints().setAll(names);
    for (int i = 0; i < outcomes.size(); i++) {
      ColumnConstraints column = new ColumnConstraints();
      column.setPrefWidth(90);
      column.setMaxWidth(300);
      column.setHgrow(Priority.ALWAYS);
      column.setHalignment(HPos.RIGHT);
      column.setMinWidth(90);
      getColumnConstraints().add(column);
    }
  }

  private void heads(List<ComparedRun> runs) {
    Region backdrop = new Region();
    backdrop.getStyleClass().add("compare-heads");
    add(pinned(backdrop), 0, row, outcomes.size() + 1, 1);
    int column = 1;
    for (Outcome outcome : outcomes) {
      Label head = LabelFactory.wrapped(RunTexts.shortId(outcome.runId()), "compare-head");
      head.setTextAlignment(TextAlignment.RIGHT);

      runs.stream()
          .filter(run -> run.runId().equals(outcome.runId()))
          .findFirst()
          .ifPresent(run -> {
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

  private void validation(ScoreMetric metric, Function<Outcome, @Nullable Curve> curve) {
    ScoreTexts scores = new ScoreTexts(texts, metric);
    curve(texts.get("compare.inTraining", scores.get("validation")), curve, scores::value);
  }

  private void curve(
      String name, Function<Outcome, @Nullable Curve> curve, DoubleFunction<String> format) {
    row(texts.get("compare.best", name), curve, known -> format.apply(known.best()));
    row(texts.get("compare.last", name), curve, known -> format.apply(known.last()));
  }

  private <T> List<Label> row(
      String name, Function<Outcome, @Nullable T> value, Function<T, String> format) {
    return cells(
        name,
        outcomes.stream()
            .map(o -> Optional.ofNullable(value.apply(o)).map(format).orElse(NONE))
            .toList());
  }

  /** Adds a row unless none of the runs has a value, and returns its cells. */
  private List<Label> cells(String name, List<String> values) {
    if (values.stream().allMatch(NONE::equals)) {
      return List.of();
    }
    add(LabelFactory.wrapped(name, "compare-name"), 0, row);
    List<Label> cells = new ArrayList<>();
    for (String value : values) {
      Label cell = LabelFactory.wrapped(value, "compare-value");
      cell.setTextAlignment(TextAlignment.RIGHT);
      cells.add(cell);
      add(cell, cells.size(), row);
    }
    row++;
    return cells;
  }
}
