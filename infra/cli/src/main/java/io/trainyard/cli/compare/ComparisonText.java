package io.trainyard.cli.compare;

import io.trainyard.cli.label.LabelPresenter;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.Curve;
import io.trainyard.client.compare.NetworkComparison;
import io.trainyard.client.compare.Outcome;
import io.trainyard.client.compare.Setting;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.facts.ScriptFacts;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.score.ScoreMetric;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

record ComparisonText(Comparison comparison, NetworkComparison networks, DatasetNames datasets) {
  private static final String NONE = "-";

  /** Longer layers or commands would make the table wider than a terminal. */
  private static final int MAX_LAYERS_IN_CELL = 24;

  List<String> lines(Style style) {
    Table table = new Table(titles());
    row(table, "run", Outcome::runId);
    row(table, "state", outcome -> outcome.state().name());
    comparison.rankings().forEach(ranking -> shared(table, ranking));
    row(
        table,
        "estimate",
        o ->
            o.estimate() == null
                ? NONE
                : LabelPresenter.of(LabelType.kindOf(o.estimate().score().metric()))
                        .beforeEstimate()
                    + VerdictSentences.PLAIN.withInterval(o.estimate())
                    + VerdictSentences.PLAIN.inUse(o.estimate()));
    List<String> below = new ArrayList<>();
    for (Setting setting : comparison.differing()) {
      if (networks.replaces(setting)) {
        continue;
      }
      List<String> values = setting.values().stream().map(datasets::replaceIds).toList();
      if (setting.hyperparameter() != null) {
        layers(table, below, setting.word(), values);
      } else {
        row(table, setting.word(), values);
      }
    }
    networks(table, below);
    if (comparison.outcomes().stream().anyMatch(outcome -> outcome.stoppedAfter() != null)) {
      row(table, "stopped early", ComparisonText::stop);
    }
    curve(table, "train loss", Outcome::trainLoss, QuantityFormat::loss);
    curve(table, "validation loss", Outcome::validationLoss, QuantityFormat::loss);
    comparison.outcomes().stream()
        .map(Outcome::scoreMetric)
        .distinct()
        .forEach(metric -> scores(table, metric));
    comparison
        .latest()
        .forEach((name, values) ->
            row(
                table,
                "last " + name,
                o ->
                    text(
                        values.get(o.runId()),
                        value -> ScriptFacts.value(value, Sentences.PLAIN))));
    row(table, "test loss", outcome -> text(outcome.testLoss(), QuantityFormat::loss));
    row(
        table,
        "items/s",
        outcome ->
            text(outcome.imagesPerSecond(), speed -> QuantityFormat.count(Math.round(speed))));
    row(table, "time", outcome -> text(outcome.seconds(), QuantityFormat::seconds));
    List<String> lines = new ArrayList<>(table.lines(style));
    below.forEach(line -> lines.add(Words.safe(line)));
    if (comparison.differing().isEmpty()) {
      lines.add("");
      lines.add("The runs have the same settings.");
    }
    return lines;
  }

  private void networks(Table table, List<String> below) {
    List<String> ids = comparison.outcomes().stream().map(Outcome::runId).toList();
    for (NetworkComparison.Difference difference : networks.differences()) {
      List<String> cells =
          ids.stream().map(difference.layers()::get).map(it -> it.isEmpty() ? NONE : it).toList();
      layers(table, below, "layers after " + String.join(", ", difference.after()), cells);
    }
    if (!networks.parameters().isEmpty()) {
      Function<Long, String> text = count -> count == null ? NONE : QuantityFormat.count(count);
      row(table, "parameters", ids.stream().map(networks.parameters()::get).map(text).toList());
    }
  }

  private void layers(Table table, List<String> below, String name, List<String> cells) {
    if (name.length() <= 2 * MAX_LAYERS_IN_CELL
        && cells.stream().allMatch(layers -> layers.length() <= MAX_LAYERS_IN_CELL)) {
      row(table, name, cells);
      return;
    }
    below.addAll(List.of("", "The " + name + ":"));
    for (int run = 0; run < cells.size(); run++) {
      below.add("  " + comparison.outcomes().get(run).runId() + ": " + cells.get(run));
    }
  }

  /**
   * Adds the scores on the items that all runs share, if their estimates rest on different items.
   */
  private void shared(Table table, Ranking ranking) {
    if (comparison.replacesEstimates(ranking)) {
      row(
          table,
          "on the same " + QuantityFormat.count(ranking.best().estimate().items(), "test item"),
          o ->
              ranking
                  .find(o.runId())
                  .map(place -> VerdictSentences.PLAIN.withInterval(place.estimate()))
                  .orElse(NONE));
    }
  }

  private String[] titles() {
    List<String> titles = new ArrayList<>(List.of(""));
    for (Outcome outcome : comparison.outcomes()) {
      String name = outcome.name();
      titles.add(">" + Words.printable(name == null ? NONE : name));
    }
    return titles.toArray(String[]::new);
  }

  /** Runs with another metric have no values in these rows. */
  private void scores(Table table, ScoreMetric metric) {
    curve(
        table,
        "validation " + ScoreText.name(metric),
        o -> o.scoreMetric() == metric ? o.validationScores() : null,
        value -> ScoreText.value(metric.of(value)));
    // The test items are a part of those of an estimate, and would give the model a second score.
    Predicate<Outcome> onlyTested =
        o -> o.scoreMetric() == metric && o.estimate() == null && o.testScore() != null;
    if (comparison.outcomes().stream().anyMatch(onlyTested)) {
      row(
          table,
          "test " + ScoreText.name(metric),
          o -> onlyTested.test(o) ? ScoreText.value(o.testScore()) : NONE);
    }
  }

  private void curve(
      Table table,
      String name,
      Function<Outcome, @Nullable Curve> curve,
      DoubleFunction<String> format) {
    row(table, name + ", best", o -> text(curve.apply(o), Curve::best, format));
    row(table, name + ", last", o -> text(curve.apply(o), Curve::last, format));
    row(table, name + ", min", o -> text(curve.apply(o), Curve::min, format));
    row(table, name + ", max", o -> text(curve.apply(o), Curve::max, format));
  }

  private static String text(
      @Nullable Curve curve, Function<Curve, Double> which, DoubleFunction<String> format) {
    return curve == null ? NONE : format.apply(which.apply(curve));
  }

  private static String text(@Nullable Double value, DoubleFunction<String> format) {
    return value == null ? NONE : format.apply(value);
  }

  private static String stop(Outcome outcome) {
    return outcome.stoppedAfter() == null ? NONE : "after epoch " + outcome.stoppedAfter();
  }

  private void row(Table table, String name, Function<Outcome, String> cell) {
    row(table, name, comparison.outcomes().stream().map(cell).toList());
  }

  private void row(Table table, String name, List<String> cells) {
    // Most rows do not apply to scripts.
    if (comparison.latest().isEmpty() || !cells.stream().allMatch(NONE::equals)) {
      table.row(Stream.concat(Stream.of(name), cells.stream()).toArray(String[]::new));
    }
  }
}
