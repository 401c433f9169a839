package io.trainyard.contract.internal.series;

import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.telemetry.RunSeries;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The curves of a script in bounded memory. Not thread-safe. */
public final class SeriesSample {
  public static final int MAX_POINTS = ThinnedCurve.CAPACITY;

  private final Map<String, ThinnedCurve> curves = new LinkedHashMap<>();
  private long sequence;
  private long step;

  /** The form in which the run history keeps it. */
  public record Stored(Map<String, ThinnedCurve.Stored> curves, long sequence, long step) {
    /** False for curves of version 0.7.0, which have only means and cannot be continued. */
    public boolean hasExtremes() {
      return curves.values().stream().allMatch(curve -> curve.kept() != null);
    }
  }

  public static SeriesSample of(Stored stored) {
    SeriesSample sample = new SeriesSample();
    stored.curves().forEach((name, curve) -> sample.curves.put(name, ThinnedCurve.of(curve)));
    sample.sequence = stored.sequence();
    sample.step = stored.step();
    return sample;
  }

  /** Continues curves that the master has sent. */
  public static SeriesSample of(RunSeries series) {
    SeriesSample sample = new SeriesSample();
    for (RunSeries.Curve curve : series.curves()) {
      sample.curves.put(curve.name(), ThinnedCurve.of(curve));
      curve.steps().forEach(at -> sample.step = Math.max(sample.step, at));
    }
    sample.sequence = series.sequence();
    return sample;
  }

  public Stored stored() {
    Map<String, ThinnedCurve.Stored> all = new LinkedHashMap<>();
    curves.forEach((name, curve) -> all.put(name, curve.stored()));
    return new Stored(all, sequence, step);
  }

  /** Adds the points of a batch, unless it has that batch already. */
  public void add(long batch, List<ScriptPoint> points) {
    if (batch <= sequence) {
      return;
    }
    sequence = batch;
    for (ScriptPoint point : points) {
      step = Math.max(step, point.step());
      point
          .values()
          .forEach((name, value) -> {
            // The master admits no more names, but an imported run can have any.
            if (curves.size() < ScriptLimits.MAX_NAMES || curves.containsKey(name)) {
              curves.computeIfAbsent(name, any -> new ThinnedCurve()).add(point.step(), value);
            }
          });
    }
  }

  public long sequence() {
    return sequence;
  }

  /** The highest step. */
  public long step() {
    return step;
  }

  /** In the order of their first values. */
  public Set<String> names() {
    return Collections.unmodifiableSet(curves.keySet());
  }

  /** How many values were logged under a name. */
  public long count(String name) {
    ThinnedCurve curve = curves.get(name);
    return curve == null ? 0 : curve.count();
  }

  public double last(String name) {
    return Objects.requireNonNull(curves.get(name)).last();
  }

  public RunSeries.Curve curve(String name) {
    return Objects.requireNonNull(curves.get(name)).curve(name, MAX_POINTS);
  }

  /**
   * Returns the curves with means of neighbours as their values, which single spikes hardly move.
   */
  public List<RunSeries.Curve> means() {
    return curves.entrySet().stream().map(curve -> curve.getValue().means(curve.getKey())).toList();
  }

  /** Returns the curves with at most so many of their logged values each. */
  public List<RunSeries.Curve> curves(int max) {
    return curves.entrySet().stream()
        .map(curve -> curve.getValue().curve(curve.getKey(), max))
        .toList();
  }
}
