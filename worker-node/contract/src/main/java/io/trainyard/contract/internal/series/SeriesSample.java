package io.trainyard.contract.internal.series;

import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.telemetry.RunSeries;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The curves of a script in bounded memory. The first value of a name in a later attempt hides that
 * name's values of earlier attempts from its step on. Not thread-safe.
 */
public final class SeriesSample {
  public static final int MAX_POINTS = ThinnedCurve.CAPACITY;

  private final Map<String, ThinnedCurve> curves = new LinkedHashMap<>();
  private final Map<String, List<Cut>> cuts = new HashMap<>();
  private long sequence;
  private long step;
  private boolean hasHidden;

  /**
   * The first value of a name in an attempt after the first.
   *
   * @param erased whether it has hidden a whole curve
   */
  record Cut(int attempt, long step, boolean erased) {}

  /** The form in which the run history keeps it. Version 0.7.0 stored no cuts. */
  public record Stored(
      Map<String, ThinnedCurve.Stored> curves,
      long sequence,
      long step,
      @Nullable Map<String, List<Cut>> cuts) {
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
    sample.cuts.putAll(Objects.requireNonNullElse(stored.cuts(), Map.of()));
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
    return new Stored(all, sequence, step, Map.copyOf(cuts));
  }

  /**
   * Adds the points of a batch, unless it has that batch already. Returns whether they have hidden
   * earlier values.
   */
  public boolean add(int attempt, long batch, List<ScriptPoint> points) {
    if (batch <= sequence) {
      return false;
    }
    sequence = batch;
    hasHidden = false;
    for (ScriptPoint point : points) {
      step = Math.max(step, point.step());
      point
          .values()
          .forEach((name, value) -> {
            // The master admits no more names, but an imported run can have any.
            if (curves.size() < ScriptLimits.MAX_NAMES || curves.containsKey(name)) {
              curveFor(attempt, name, point.step()).add(point.step(), value);
            }
          });
    }
    step = hasHidden ? highestStep(_ -> true) : step;
    return hasHidden;
  }

  private ThinnedCurve curveFor(int attempt, String name, long at) {
    ThinnedCurve curve = curves.computeIfAbsent(name, _ -> new ThinnedCurve());
    List<Cut> earlier = cuts.getOrDefault(name, List.of());
    if (attempt <= (earlier.isEmpty() ? 1 : earlier.getLast().attempt())) {
      return curve;
    }
    ThinnedCurve rest = curve.before(at);
    Cut cut = new Cut(attempt, at, rest.highestStep() < 0 && curve.highestStep() > at);
    cuts.put(name, Stream.concat(earlier.stream(), Stream.of(cut)).toList());
    curves.put(name, rest);
    hasHidden |= curve.highestStep() >= at;
    return rest;
  }

  /** Returns whether a logged value belongs to the curve, or a later attempt hides it. */
  public boolean counts(int attempt, String name, long at) {
    return cuts.getOrDefault(name, List.of()).stream()
        .noneMatch(cut -> cut.attempt() > attempt && cut.step() <= at);
  }

  /** Returns a name whose whole curve this attempt has hidden by starting from the beginning. */
  public Optional<String> erasedBy(int attempt) {
    return curves.keySet().stream()
        .filter(name ->
            cuts.getOrDefault(name, List.of()).stream()
                .anyMatch(cut -> cut.attempt() == attempt && cut.erased()))
        .findFirst();
  }

  /** Returns -1 if no such name has a value. */
  public long highestStep(Predicate<String> names) {
    return curves.entrySet().stream()
        .filter(curve -> names.test(curve.getKey()))
        .mapToLong(curve -> curve.getValue().highestStep())
        .max()
        .orElse(-1);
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
