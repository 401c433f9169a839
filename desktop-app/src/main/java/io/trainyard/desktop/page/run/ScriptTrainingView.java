package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.CodeLine;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import javafx.scene.Node;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2OutlinedMZ;

/** The tab Training of a script: its key figures, what has happened to it, and its charts. */
final class ScriptTrainingView extends VBox implements AutoCloseable {
  private final PageContext context;
  private final Translations texts;
  private final KeyFiguresCard figures = new KeyFiguresCard();
  private final VBox problem = new VBox();
  private final QueuedRunView queued;
  private final AttemptChoice attempts;
  private final ScriptChartsView charts;
  private final Node empty;
  private final Node loading;
  private String shownProblem = "";

  ScriptTrainingView(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    this.queued = new QueuedRunView(texts);
    this.attempts = new AttemptChoice(context);
    this.charts = new ScriptChartsView(context, attempts);
    this.empty =
        new EmptyStatePanel(
            Material2OutlinedMZ.SHOW_CHART,
            texts.get("script.noMetrics"),
            texts.get("script.noMetrics.hint"),
            new CodeLine(texts, "trainyard run -- python train.py"));
    this.loading =
        new EmptyStatePanel(Material2OutlinedMZ.SHOW_CHART, texts.get("script.loading"), "");
    getStyleClass().add("run-column");
    setVgrow(charts, Priority.ALWAYS);
    Nodes.collapseIfHidden(figures, problem, queued, charts, empty, loading);
    getChildren().addAll(figures, problem, queued, charts, empty, loading);
  }

  /** Call it often, because metrics arrive more often than the state of the run. */
  void show(RunView run, ScriptView script, RunTelemetry telemetry) {
    boolean waits = QueuedRunView.isFor(run);
    boolean logged = !telemetry.script().names().isEmpty();
    loading.setVisible(!logged && !script.summary().latest().isEmpty());
    figures.show(
        new ScriptKeyFigures(texts, run, script, telemetry, context.clock().instant()).all());
    AttemptChoice.Shown shown = attempts.follow(run, telemetry.script());
    charts.show(shown.curves(), shown.originMillis());
    figures.setVisible(!waits && !loading.isVisible());
    charts.setVisible(logged);
    empty.setVisible(!waits && !logged && !loading.isVisible());
    queued.setVisible(waits);
    if (waits) {
      queued.show(run, context.snapshot().runs());
    }
    showProblem(run);
  }

  private void showProblem(RunView run) {
    boolean failed = run.state() == RunState.FAILED;
    problem.setVisible(failed || DisplayedState.of(run) == DisplayedState.NO_CONTACT);
    // The reason of a failure may be the script's own words, which stay as they are.
    String title =
        failed ? ReasonTexts.of(texts, run) : texts.get("script.silent", RunTexts.name(run));
    if (problem.isVisible() && !title.equals(shownProblem)) {
      shownProblem = title;
      problem
          .getChildren()
          .setAll(
              failed
                  ? new ProblemBox(StatusTone.DANGER, title, "")
                  : new ProblemBox(
                      StatusTone.WARNING,
                      title,
                      texts.get(
                          "script.silent.hint", ScriptLimits.FAILURE_WITHOUT_CONTACT.toHours())));
    }
  }

  ScriptChartsView charts() {
    return charts;
  }

  @Override
  public void close() {
    charts.close();
  }
}
