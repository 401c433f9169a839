package io.trainyard.desktop.shared.curves;

import io.trainyard.contract.internal.series.LoggedNames;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.script.ScriptData;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.context.PageContext;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of a script under their own names. It keeps a thinned sample of all, and every point
 * only of those that a chart shows. Thread-safe.
 */
public final class ScriptCurves {
  private static final double PERCENT = 100;

  private final IdentityHashMap<PointSeries, Shown> shown = new IdentityHashMap<>();

  /** When the batches arrived, because the sample has no times. */
  private final PointSeries batches = new PointSeries();

  private @Nullable Metric latest;
  private long pausedMillis;
  private SeriesSample sample = new SeriesSample();
  private List<String> names = List.of();
  private @Nullable String loss;
  private @Nullable String validationLoss;
  private @Nullable String accuracy;

  private final class Shown {
    private final PointSeries points;
    private final Supplier<@Nullable String> choice;
    private final boolean share;
    private @Nullable String name;
    private double divisor = 1;
    private long lastStep;
    private boolean goesBack;

    Shown(PointSeries points, Supplier<@Nullable String> choice, boolean share) {
      this.points = points;
      this.choice = choice;
      this.share = share;
    }

    void refill() {
      name = choice.get();
      points.clear();
      lastStep = 0;
      goesBack = false;
      if (name != null && names.contains(name)) {
        RunSeries.Curve curve = sample.curve(name);
        divisor = curve.values().stream().anyMatch(this::isPercent) ? PERCENT : 1;
        for (int i = 0; i < curve.steps().size(); i++) {
          long step = curve.steps().get(i);
          Point batch = batches.nearest(Axis.ITERATION, 0, (double) step);
          put(
              step,
              batch == null ? 0 : batch.atMillis(),
              curve.values().get(i),
              curve.means().get(i));
        }
      }
    }

    void add(ScriptPoint point) {
      Double value = name == null ? null : point.values().get(name);
      if (value != null && divisor == 1 && isPercent(value)) {
        refill();
      } else if (value != null) {
        put(point.step(), point.at() - pausedMillis, value, value);
      }
    }

    private boolean isPercent(double value) {
      return share && value > 1;
    }

    /** A step that is logged again replaces its value. */
    private void put(long step, long at, double value, double mean) {
      points.add(new Point(1, step, at, value / divisor), mean / divisor);
      goesBack |= step < lastStep;
      lastStep = step;
    }
  }

  /** Loads all that one attempt has logged. Blocking. */
  public static ScriptCurves ofAttempt(PageContext context, String runId, int attempt) {
    ScriptCurves curves = new ScriptCurves();
    context
        .client()
        .runs()
        .forEachMetric(
            runId,
            attempt,
            metric -> {
              if (metric instanceof Metric.Iteration batch && batch.script() != null) {
                curves.add(batch, batch.script());
              }
            });
    return curves;
  }

  /**
   * Fills a curve from now on.
   *
   * @param choice names its metric, which may change as the script logs more
   * @param share whether it is a fraction of 1, so that larger values are percentages
   */
  public synchronized void show(
      PointSeries points, Supplier<@Nullable String> choice, boolean share) {
    Shown curve = new Shown(points, choice, share);
    shown.put(points, curve);
    curve.refill();
  }

  public synchronized void hide(PointSeries points) {
    shown.remove(points);
  }

  /** Whether a curve had a step after a higher one. */
  public synchronized boolean goesBack(PointSeries points) {
    Shown curve = shown.get(points);
    return curve != null && curve.goesBack;
  }

  /** Takes the master's curves, unless the live ones have come as far. */
  synchronized void set(RunSeries stored, List<Metric> history) {
    if (stored.sequence() > sample.sequence()) {
      clearTimes();
      history.forEach(this::addTime);
      loss = stored.loss();
      validationLoss = stored.validationLoss();
      restart(SeriesSample.of(stored));
    }
  }

  synchronized void add(Metric.Iteration batch, ScriptData data) {
    if (batch.sequence() <= sample.sequence()) {
      return;
    }
    addTime(batch);
    boolean hidesEarlier = sample.add(batch.attempt(), batch.sequence(), data.points());
    loss = data.loss();
    validationLoss = data.validationLoss();
    if (names.size() < sample.names().size()) {
      takeNames();
    }
    for (Shown curve : shown.values()) {
      if (hidesEarlier || !Objects.equals(curve.name, curve.choice.get())) {
        curve.refill();
      } else {
        data.points().forEach(curve::add);
      }
    }
  }

  /** Leaves out the pauses between attempts, as Compare does. */
  private void addTime(Metric batch) {
    if (latest != null && batch.attempt() > latest.attempt()) {
      pausedMillis += Duration.between(latest.at(), batch.at()).toMillis();
    }
    latest = batch;
    batches.add(new Point(1, batch.iteration(), batch.at().toEpochMilli() - pausedMillis, 0));
  }

  private void clearTimes() {
    batches.clear();
    latest = null;
    pausedMillis = 0;
  }

  synchronized void clear() {
    clearTimes();
    restart(new SeriesSample());
  }

  private void restart(SeriesSample from) {
    sample = from;
    takeNames();
    shown.values().forEach(Shown::refill);
  }

  private void takeNames() {
    names = List.copyOf(sample.names());
    accuracy = LoggedNames.validationAccuracy(names);
  }

  /** The name that the master counts as the training loss. */
  public synchronized @Nullable String loss() {
    return loss;
  }

  public synchronized @Nullable String validationLoss() {
    return validationLoss;
  }

  public synchronized @Nullable String validationAccuracy() {
    return accuracy;
  }

  /** In the order of their first values. */
  public synchronized List<String> names() {
    return names;
  }

  /** The highest step. */
  public synchronized long step() {
    return sample.step();
  }

  /** The value that was logged last; null if the metric has none. */
  public synchronized @Nullable Double last(@Nullable String name) {
    return name != null && sample.names().contains(name) ? sample.last(name) : null;
  }
}
