package io.trainyard.data.extension.forecast;

import io.trainyard.contract.forecast.LastRows;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.heuristics.Shares;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Keeps the rows of a table's last period, so that a month can begin in one file and end in the
 * next.
 */
final class LastPeriod {
  /** The file of a model has room for this many numbers beside its history. */
  private static final int MAX_NUMBERS = 400_000;

  private LastPeriod() {}

  static LastRows stored(SeriesGrid grid, RowOrder order) {
    Observations all = grid.rows();
    long last = grid.end() - 1;
    int[] rows =
        all.withValues().filter(row -> grid.step().indexOf(all.time(row)) == last).toArray();
    boolean fits = (long) rows.length * (4 + all.inputs()) <= MAX_NUMBERS;
    return new LastRows(
        fits ? all.ids() : List.of(),
        fits ? all.pack(rows) : "",
        sharesTimes(all),
        order.newestFirst());
  }

  private static boolean sharesTimes(Observations rows) {
    List<double[]> times = rows.timesOfSeries();
    long sampled =
        IntStream.range(0, rows.rows()).filter(row -> rows.series(row) < times.size()).count();
    return Shares.exceeds(
        sampled - times.stream().mapToLong(ofSeries -> ofSeries.length).sum(), sampled, 2);
  }

  /**
   * Puts the stored rows before the newer ones. Returns empty if they share no period, or rows are
   * missing between them.
   */
  static Optional<Observations> joined(Observations newer, TimeStep step, SeriesReading reading) {
    LastRows stored = reading.lastRows();
    double start = newer.valueTimes().min().orElse(Double.NaN);
    if (stored == null || stored.numbers().isEmpty() || Double.isNaN(start)) {
      return Optional.empty();
    }
    Observations older = Observations.unpack(stored, newer.inputs());
    double latest = older.valueTimes().max().orElseThrow();
    long ahead = step.indexOf(start) - step.indexOf(latest);
    boolean completes =
        ahead == 0 || (ahead == 1 && reading.unfinished() != null && reading.parts() != null);
    if (!completes || new PartialPeriods(step, reading).lacksRowsBetween(latest, start)) {
      return Optional.empty();
    }
    Set<List<String>> wanted = Set.copyOf(newer.ids());
    older.keep(row -> wanted.contains(stored.ids().get(older.series(row))));
    boolean goesOn = start == latest && stored.sharedTimes() && !repeats(newer, older, start);
    older.keep(row -> goesOn || older.time(row) < start);
    return older.rows() == 0 ? Optional.empty() : Optional.of(newer.after(older));
  }

  /** Two exports often both have the day on which the first was made, perhaps with corrections. */
  private static boolean repeats(Observations newer, Observations older, double time) {
    Map<Float, Long> before = valuesAt(older, time);
    Map<Float, Long> now = valuesAt(newer, time);
    long again =
        before.entrySet().stream()
            .mapToLong(entry -> Math.min(entry.getValue(), now.getOrDefault(entry.getKey(), 0L)))
            .sum();
    return Shares.isHalfOrMore(again, before.values().stream().mapToLong(Long::longValue).sum());
  }

  private static Map<Float, Long> valuesAt(Observations rows, double time) {
    return rows.withValues()
        .filter(row -> rows.time(row) == time)
        .mapToObj(rows::value)
        .collect(Collectors.groupingBy(value -> value, Collectors.counting()));
  }
}
