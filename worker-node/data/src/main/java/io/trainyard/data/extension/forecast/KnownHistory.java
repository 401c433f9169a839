package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The history that a model has before it reads a newer table. Training uses {@link #NONE}. */
final class KnownHistory {
  static final KnownHistory NONE =
      new KnownHistory(List.of(), TimeStep.of(TimeStep.Unit.NUMBER, 1, 0, 1), null);

  /** Rows are missing between two files if so many empty steps are less likely than this. */
  private static final double CHANCE = 0.05;

  private final Map<List<String>, Series> byId = new HashMap<>();
  private final TimeStep step;
  private final @Nullable SeriesReading reading;
  private final long end;
  private final int length;

  /** The fraction of the open steps at which all series are 0. */
  private final double idle;

  KnownHistory(List<Series> all, TimeStep step, @Nullable SeriesReading reading) {
    all.forEach(series -> byId.putIfAbsent(series.id(), series));
    this.step = step;
    this.reading = reading;
    end = all.stream().mapToLong(Series::end).max().orElse(0);
    length = all.stream().mapToInt(Series::length).max().orElse(0);
    idle = 1 - (1.0 + steps(value -> Math.abs(value) > 0)) / (1 + steps(Double::isFinite));
  }

  private long steps(DoublePredicate has) {
    return LongStream.range(end - length, end)
        .filter(time -> byId.values().stream().anyMatch(series -> has.test(series.valueAt(time))))
        .count();
  }

  /** Puts the history in front of a series. */
  Series before(Series given) {
    return has(given.id()) ? given.after(Objects.requireNonNull(byId.get(given.id()))) : given;
  }

  boolean has(List<String> id) {
    return byId.containsKey(id);
  }

  /** Returns whether a series reaches the end of the history. */
  boolean goesOn(List<String> id) {
    Series own = byId.get(id);
    return own != null && own.end() == end;
  }

  /** The step after the last value. */
  long end() {
    return end;
  }

  /** Returns whether steps that usually have rows lie between the history and a step. */
  boolean lacksRowsBefore(long start) {
    Set<Integer> closed =
        reading == null || reading.closed() == null ? Set.of() : Set.copyOf(reading.closed());
    int week = Math.max(1, ClosedTimes.week(step));
    long open =
        LongStream.range(end, start)
            .limit(length + 1L)
            .filter(time -> !closed.contains(Math.floorMod(time, week)))
            .count();
    boolean quietSteps =
        reading != null && reading.missing() == Missing.ZERO && reading.unfinished() == null;
    return Math.pow(quietSteps ? idle : 0, (double) open) < CHANCE;
  }

  /** Returns the first step that a table covers, including the quiet days before its first row. */
  long coveredFrom(long start) {
    return byId.isEmpty() || lacksRowsBefore(start) ? start : Math.min(start, end);
  }

  /** Returns whether the model is from 0.3.0, which stored no {@link SeriesReading}. */
  boolean predatesReadings() {
    return !byId.isEmpty() && reading == null;
  }

  boolean newestFirst() {
    return reading != null && reading.lastRows() != null && reading.lastRows().newestFirst();
  }

  /** Returns the length of the history, in the unit of the rows' times like all distances here. */
  double span() {
    return timeOf(end) - timeOf(end - length);
  }

  double usualDistance() {
    return span() / Math.max(1, length * (1 - idle));
  }

  boolean endsNear(double time, double distance) {
    return !byId.isEmpty() && Math.abs(time - timeOf(end)) <= distance;
  }

  private double timeOf(long index) {
    return step.timeAt(index)
        .map(time -> time.toEpochSecond(ZoneOffset.UTC))
        .orElse(step.anchor() + index * step.count())
        .doubleValue();
  }
}
