package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.PointSeries.Extremes;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.page.run.RunKeyFigures.KeyFigure;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.shared.curves.ScriptCurves;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ScriptTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Computes the six key figures above the charts of a script. */
record ScriptKeyFigures(
    Translations texts, RunView run, ScriptView script, RunTelemetry telemetry, Instant now) {

  List<KeyFigure> all() {
    ScriptCurves curves = telemetry.script();
    return List.of(
        new KeyFigure(
            texts.get("chart.axis.step"),
            curves.names().isEmpty() ? LocalFormats.NONE : texts.formats().integer(curves.step()),
            script.spec().title()),
        metric("run.figure.loss", curves.loss()),
        metric("score.loss.validation", curves.validationLoss()),
        metric("score.accuracy.validation", curves.validationAccuracy()),
        duration(),
        load());
  }

  /** The caption says which of the script's names counts as this figure. */
  private KeyFigure metric(String title, @Nullable String name) {
    Double last = telemetry.script().last(name);
    return name == null || last == null
        ? new KeyFigure(texts.get(title), LocalFormats.NONE, texts.get("script.notRecognised"))
        : new KeyFigure(
            texts.get(title),
            new ScriptTexts(texts).value(last),
            texts.get("script.loggedAs", name));
  }

  private KeyFigure duration() {
    Integer exitCode = script.exitCode();
    String computer = script.spec().job() == null ? script.spec().computer() : run.worker();
    return new KeyFigure(
        texts.get("run.figure.took"),
        run.duration(now).map(texts.formats()::duration).orElse(LocalFormats.NONE),
        exitCode != null
            ? texts.get("script.exitCode", exitCode.toString())
            : Objects.requireNonNullElse(computer, ""));
  }

  /** An ended script uses nothing, so it has its peaks. */
  private KeyFigure load() {
    Double processor = load(telemetry.processor());
    Double megabytes = load(telemetry.memory());
    String title = texts.get(run.state().isTerminal() ? "script.peakLoad" : "script.load");
    return processor == null || megabytes == null
        ? new KeyFigure(title, LocalFormats.NONE, texts.get("script.notMeasured"))
        : new KeyFigure(
            title,
            texts.formats().percent(processor / 100),
            texts.get("script.memory", texts.formats().bytes(Math.round(megabytes * 1e6))));
  }

  private @Nullable Double load(PointSeries series) {
    Point last = series.last();
    Extremes extremes = series.extremes();
    if (last == null || extremes == null) {
      return null;
    }
    return run.state().isTerminal() ? extremes.max() : last.value();
  }
}
