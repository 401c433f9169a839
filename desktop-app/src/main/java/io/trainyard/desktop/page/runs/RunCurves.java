package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.TaskRunner;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/**
 * The curves of listed runs. Loads one after the other, the latest request first, because rows that
 * were scrolled away no longer need theirs. Use it on the JavaFX thread.
 */
final class RunCurves {
  /** This many points are enough for a small chart. */
  static final int POINTS = 200;

  private static final int MAX_KNOWN = 500;
  private static final int MAX_WAITING = 40;
  private static final Duration UPDATE_INTERVAL = Duration.ofSeconds(3);

  private final Function<String, MetricHistory> source;
  private final Function<String, RunSeries> series;
  private final TaskRunner tasks;
  private final Clock clock;
  private final Map<String, Curve> known =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Curve> eldest) {
          return size() > MAX_KNOWN;
        }
      };
  private final Deque<Curve> waiting = new ArrayDeque<>();
  private final ReadOnlyIntegerWrapper loads = new ReadOnlyIntegerWrapper();
  private boolean loading;

  /** Background threads call the functions, which load a selection of a run's metrics. */
  RunCurves(
      Function<String, MetricHistory> source,
      Function<String, RunSeries> series,
      TaskRunner tasks,
      Clock clock) {
    this.source = source;
    this.series = series;
    this.tasks = tasks;
    this.clock = clock;
  }

  static Function<String, MetricHistory> fromMaster(PageContext context) {
    return runId -> context.client().runs().metrics(runId, POINTS);
  }

  static Function<String, RunSeries> ofScripts(PageContext context) {
    return runId -> context.client().runs().series(runId, POINTS);
  }

  /** The curves that the page shows. It keeps no others, because it has hundreds of runs. */
  record Loaded(PointSeries trainingLoss, PointSeries validationScore) {}

  private static final class Curve {
    private final ReadOnlyObjectWrapper<@Nullable Loaded> telemetry = new ReadOnlyObjectWrapper<>();
    private RunView run;
    private @Nullable RunView loadedFor;
    private Instant loadedAt = Instant.MIN;

    Curve(RunView run) {
      this.run = run;
    }

    /** A run that still trains gets new points all the time, and its last ones at its end. */
    boolean isOutdated(Instant now) {
      RunView last = loadedFor;
      if (last != null && (last.state().isTerminal() || Objects.equals(last, run))) {
        return false;
      }
      boolean hasEnded = last != null && run.state().isTerminal();
      return hasEnded || loadedAt.plus(UPDATE_INTERVAL).isBefore(now);
    }
  }

  /** The metrics of a run; null until they are loaded. */
  ReadOnlyObjectProperty<@Nullable Loaded> of(RunView run) {
    Curve curve = known.computeIfAbsent(run.runId(), id -> new Curve(run));
    curve.run = run;
    if (run.startedAt() != null && curve.isOutdated(clock.instant())) {
      waiting.remove(curve);
      waiting.addFirst(curve);
      if (waiting.size() > MAX_WAITING) {
        waiting.removeLast();
      }
      loadNext();
    }
    return curve.telemetry.getReadOnlyProperty();
  }

  /** Changes whenever a load has ended. */
  ReadOnlyIntegerProperty loads() {
    return loads.getReadOnlyProperty();
  }

  private void loadNext() {
    Curve next = loading ? null : waiting.pollFirst();
    if (next == null) {
      return;
    }
    loading = true;
    RunView run = next.run;
    tasks.start(
        BackgroundTask.unlisted(run.runId(), progress -> load(run))
            .onSuccess(loaded -> {
              next.telemetry.set(loaded);
              next.loadedFor = run;
              loadEnded(next);
            })
            // The table is complete without the curve; the next update of the row tries again.
            .onFailure(failure -> loadEnded(next)));
  }

  private void loadEnded(Curve curve) {
    curve.loadedAt = clock.instant();
    loading = false;
    loads.set(loads.get() + 1);
    loadNext();
  }

  private Loaded load(RunView run) {
    RunTelemetry telemetry = new RunTelemetry();
    List<Metric> history = source.apply(run.runId()).metrics();
    if (run.script() != null) {
      telemetry.series(series.apply(run.runId()), history);
    }
    telemetry.metrics(history);
    return new Loaded(telemetry.trainingLoss(), telemetry.validationScore());
  }
}
