package io.trainyard.desktop.shared.runs;

import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.text.PreparationProgress;
import java.time.Duration;
import java.util.Optional;

/** The one estimate of how long a run still takes, so that all pages say the same. */
public final class RemainingTime {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private RemainingTime() {}

  /**
   * At the pace of the last minute, because the speed of a moment changes all the time. Empty while
   * the run neither trains nor encodes.
   */
  public static Optional<Duration> of(RunView run, PointSeries losses) {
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
    return Optional.of(
        Duration.ofMillis(Math.round(left * millis / (last.iteration() - first.iteration()))));
  }
}
