package io.trainyard.desktop.shared.runs;

import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.PreparationProgress;
import io.trainyard.desktop.text.RunTexts;
import java.time.Duration;
import java.util.Optional;

/** Counts down the master's estimate of a run, so that all pages say the same. */
public final class RemainingTime {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private RemainingTime() {}

  /** Fetches the estimate, which is the one that the form has shown for these settings. */
  public static void load(PageContext context, RunView run, RunTelemetry telemetry) {
    if (run.script() != null) {
      return;
    }
    String runId = run.runId();
    context.start(
        BackgroundTask.unlisted(
                runId, progress -> context.client().runs().previewClone(runId, CloneRequest.SAME))
            .onSuccess(preview -> telemetry.expect(Duration.ofSeconds(preview.expectedSeconds())))
            .orLog("The master gives no expected time"));
  }

  /**
   * The pace of the last minute takes over gradually, because that of the first seconds is far off.
   * Empty while the run neither trains nor encodes.
   */
  public static Optional<Duration> of(RunView run, RunTelemetry telemetry) {
    PointSeries losses = telemetry.trainingLoss();
    Point last = losses.last();
    RunProgress progress = run.progress();
    if (run.state() != RunState.RUNNING || last == null || progress == null) {
      return PreparationProgress.of(run).map(PreparationProgress::left);
    }
    Point first = losses.nearest(Axis.TIME, 0, (last.atMillis() - MINUTE.toMillis()) / 1000.0);
    if (first == null || first.iteration() >= last.iteration()) {
      return Optional.empty();
    }
    double millis = Math.max(1, last.atMillis() - first.atMillis());
    long left = Math.max(0, progress.totalIterations() - progress.iteration());
    double share = (double) left / Math.max(1, progress.totalIterations());
    double measured = left * millis / (last.iteration() - first.iteration());
    double steered =
        RunTexts.followsClock(run)
            ? 1
            : (double) progress.epochs() / run.training().hyperparameters().epochs();
    // The estimate counts only free computers, so it lacks those that help with this run.
    double expected =
        progress.workers() == null ? share * steered * telemetry.expected().toMillis() : 0;
    double trust = expected == 0 ? 1 : Math.min(1, Math.max(1 - share, millis / MINUTE.toMillis()));
    return Optional.of(Duration.ofMillis(Math.round(trust * measured + (1 - trust) * expected)));
  }
}
