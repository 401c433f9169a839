package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Remedy;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.SettingChangeTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** How good a model is, and what to do next. */
final class VerdictCard extends VBox {
  private final Translations texts;
  private final EstimateTexts words;
  private final Consumer<Remedy> apply;
  private final Node improvement;
  private final Node fineTune;
  private final Label threshold = LabelFactory.optional("note-text");
  private VBox statement = new VBox();
  private boolean forecast;

  /**
   * Creates the card.
   *
   * @param fineTune stands beside the finding that advises it, or else beside the verdict
   * @param apply does what a finding proposes
   */
  VerdictCard(Translations texts, Node improvement, Node fineTune, Consumer<Remedy> apply) {
    this.fineTune = fineTune;
    this.improvement = improvement;
    this.texts = texts;
    this.words = new EstimateTexts(texts);
    this.apply = apply;
    getStyleClass().addAll("run-card", "verdict-card");
    setMinHeight(USE_PREF_SIZE);
  }

  /** The result may have more findings than the run itself. */
  void show(RunView run, RunResult result) {
    Estimate estimate =
        Optional.ofNullable(result.withEstimate().estimate()).map(Estimate::current).orElse(null);
    boolean weak =
        estimate != null
            && (!estimate.holds()
                || !estimate.beatsBaseline()
                || VerdictSentences.warnsOfMisses(estimate));
    List<Finding> leading = result.findings().stream().filter(Finding::leadsTheVerdict).toList();
    (weak || leading.stream().anyMatch(finding -> !finding.rejectsFineTuning())
            ? StatusTone.WARNING
            : StatusTone.NEUTRAL)
        .applyTo(this);
    threshold.setText("");
    forecast = EstimateTexts.isForecast(estimate);
    getChildren().setAll(leading.stream().map(finding -> line(finding, run)).toList());
    statement =
        estimate == null
            ? new VBox(LabelFactory.wrapped(texts.sentences().get("verdict.none"), "medium"))
            : verdict(estimate);
    Nodes.fillWidth(statement);
    getChildren().addAll(LabelFactory.line(16, statement, fineTune), threshold, improvement);
    result.findings().stream()
        .filter(finding -> !finding.leadsTheVerdict())
        .forEach(finding -> getChildren().add(line(finding, run)));
  }

  /** Adds a line to the verdict that is shown, if the model has several series. */
  void showWorstSeries(Assessment assessment) {
    words
        .series()
        .worst(assessment)
        .ifPresent(text -> statement.getChildren().add(LabelFactory.wrapped(text, "muted")));
  }

  void showThreshold(Assessment assessment, double value) {
    threshold.setText(value == Threshold.EVEN ? "" : words.verdict().threshold(assessment, value));
  }

  private VBox verdict(Estimate estimate) {
    String expectation = words.verdict().promise(estimate);
    Optional<String> caveat = words.verdict().caveat(estimate);
    String evidence =
        words.baseline(estimate)
            + " "
            + words.verdict().measured(estimate)
            + caveat.filter(text -> estimate.holds()).map(" "::concat).orElse("");
    return estimate.holds() && !VerdictSentences.warnsOfChance(estimate)
        ? new VBox(
            2,
            LabelFactory.wrapped(expectation, "big-title"),
            LabelFactory.wrapped(evidence, "muted"))
        : new VBox(
            2,
            LabelFactory.wrapped(
                estimate.holds() ? texts.get("result.nearChance") : caveat.orElseThrow(),
                "big-title"),
            LabelFactory.wrapped(expectation + " " + evidence, "note-text"));
  }

  private Node line(Finding finding, RunView run) {
    Label changes = LabelFactory.optional("medium");
    changes.setText(new SettingChangeTexts(texts).of(finding.remedy(), run));
    VBox text = new VBox(2, LabelFactory.wrapped(words.finding(finding), "note-text"), changes);
    Nodes.fillWidth(text);
    HBox line = LabelFactory.line(16, text);
    line.getStyleClass().add(finding.leadsTheVerdict() ? "leading-finding" : "finding");
    Remedy remedy = finding.remedy();
    if (remedy.action().equals(Remedy.FINE_TUNE)) {
      // This takes it from its place beside the verdict.
      line.getChildren().add(fineTune);
    }

    texts
        .find("result.remedy." + remedy.action())
        // Older versions proposed this, but the data of a forecast cannot be changed.
        .filter(title -> !(forecast && remedy.action().equals("add-data")))
        .ifPresent(
            title -> line.getChildren().add(Buttons.small(title, () -> apply.accept(remedy))));
    return line;
  }
}
