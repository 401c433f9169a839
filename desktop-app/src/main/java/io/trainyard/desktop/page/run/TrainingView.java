package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.shared.curves.ChartPreferences;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The tab Training of one of Trainyard's own runs: its key figures, charts and timeline. */
final class TrainingView extends VBox implements AutoCloseable {
  private final PageContext context;
  private final Translations texts;
  private final SharedChartSettings chartSettings = new SharedChartSettings();
  private final KeyFiguresCard figures = new KeyFiguresCard();
  private final ChartPreferences chartPreferences;
  private final RunChartsView charts;
  private final TimelineCard timeline;
  private final Label chartNote = LabelFactory.optional("caption");
  private final QueuedRunView queued;
  private final PreparationCard preparation;
  private final RunItemsView items;
  private final VBox failure = new VBox();

  TrainingView(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    this.chartPreferences = new ChartPreferences(context.preferences(), "run.view", chartSettings);
    this.charts = new RunChartsView(context, chartSettings);
    this.timeline = new TimelineCard(context);
    this.queued = new QueuedRunView(texts);
    this.preparation = new PreparationCard(texts);
    this.items = new RunItemsView(context);
    getChildren().addAll(preparation, figures, failure, queued, items, charts, timeline, chartNote);
    getStyleClass().add("run-column");
    for (Region part : List.of(charts, queued, items)) {
      part.setPrefHeight(340);
      VBox.setVgrow(part, Priority.ALWAYS);
    }

    Nodes.collapseIfHidden(figures, charts, queued, items, failure);
    Stream.of(queued, items, failure).forEach(part -> part.setVisible(false));
  }

  /** {@code now} is null between two runs. */
  void show(@Nullable RunView before, @Nullable RunView now, RunTelemetry telemetry) {
    chartNote.setText(now == null ? "" : chartNote(now));
    failure.setVisible(now != null && now.state() == RunState.FAILED);
    if (now == null) {
      chartSettings.reset();
      preparation.setVisible(false);
      items.setVisible(false);
      return;
    }
    if (before == null || !Objects.equals(before.startedAt(), now.startedAt())) {
      charts.show(telemetry, now);
    }
    if (now.state() == RunState.FAILED) {
      failure
          .getChildren()
          .setAll(new ProblemBox(StatusTone.DANGER, ReasonTexts.sentence(texts, now), remedy(now)));
    }
  }

  /** Says so if the charts do not show the model of the run. */
  private String chartNote(RunView run) {
    if (run.work() instanceof TrainingWork work
        && work.hyperparameters().fineTunes()
        && !work.hasAdapters()) {
      return texts.get("run.chart.discarded");
    }
    return EstimateTexts.isForecast(run) ? texts.get("run.chart.networkOnly") : "";
  }

  private String remedy(RunView failed) {
    RunError error = failed.error();
    return error != null && error.code().equals(RunError.WEIGHTS_UNAVAILABLE)
        ? texts.get("run.withoutWeights")
        : "";
  }

  /** Call it often, because metrics arrive more often than the state of the run. */
  void refresh(RunView run, RunTelemetry telemetry) {
    RunKeyFigures now =
        new RunKeyFigures(
            texts, run, telemetry, context.clock().instant(), context.snapshot().lostWorkers());
    figures.show(now.all());
    preparation.show(run);
    // A run that continues has curves already.
    boolean prepares =
        (preparation.isVisible() || loadsEncoder(run)) && telemetry.trainingLoss().size() == 0;
    boolean waits = QueuedRunView.isFor(run) && !prepares;
    queued.setVisible(waits);
    items.setVisible(prepares);
    charts.setVisible(!waits && !prepares);
    figures.setVisible(!waits && !preparation.isVisible());
    if (prepares) {
      items.show(run);
    }
    if (waits) {
      queued.show(run, context.snapshot().runs());
    }
    chartSettings.expectedEnd().set(now.axisEnd());
    charts.refreshLog();
    timeline.show(run);
  }

  /** Whether the run is just before or after its encoding, when charts would only flash up. */
  private static boolean loadsEncoder(RunView run) {
    RunProgress progress = run.progress();
    return (run.state() == RunState.STARTING || run.state() == RunState.RUNNING)
        && (progress == null || progress.phase() == RunProgress.Phase.LOADING)
        && run.work().encoder().isPresent();
  }

  RunChartsView charts() {
    return charts;
  }

  void setActive(boolean now) {
    charts.setActive(now);
    if (!now) {
      chartPreferences.save();
    }
  }

  @Override
  public void close() {
    chartPreferences.save();
    charts.close();
  }
}
