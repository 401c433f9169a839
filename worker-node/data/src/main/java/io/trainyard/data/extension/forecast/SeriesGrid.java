package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ReadingOptions.Combine;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.heuristics.Shares;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Puts observations at the steps of their series. */
final class SeriesGrid {
  /** The limit for all series and inputs together; older steps are left out. */
  private static final long MAX_NUMBERS = 6_000_000;

  private static final int MAX_STEPS = 50_000;

  private final Observations rows;
  private final TimeStep step;
  private final long[] first;
  private final long[] last;
  private final long[] lastRow;
  private final int[][] counts;

  SeriesGrid(Observations rows, TimeStep step) {
    this.rows = rows;
    this.step = step;
    int series = rows.ids().size();
    first = filled(series, Long.MAX_VALUE);
    last = filled(series, Long.MIN_VALUE);
    lastRow = filled(series, Long.MIN_VALUE);
    counts = new int[series][];
    measure();
    count();
  }

  private static long[] filled(int length, long value) {
    return LongStream.generate(() -> value).limit(length).toArray();
  }

  private void measure() {
    for (int row = 0; row < rows.rows(); row++) {
      int series = rows.series(row);
      long index = step.indexOf(rows.time(row));
      first[series] = Math.min(first[series], index);
      lastRow[series] = Math.max(lastRow[series], index);
      last[series] = Float.isNaN(rows.value(row)) ? last[series] : Math.max(last[series], index);
    }
    long most = Math.min(MAX_STEPS, MAX_NUMBERS / first.length / (1 + rows.inputs()));
    for (int series = 0; series < first.length; series++) {
      // Rows that only give inputs for the future have no last value.
      last[series] = last[series] == Long.MIN_VALUE ? first[series] - 1 : last[series];
      first[series] = last[series] + 1;
      long ahead = Math.min(most, ForecastPreparation.MAX_HORIZON);
      lastRow[series] = Math.min(lastRow[series], last[series] + ahead);
    }
    for (int row = 0; row < rows.rows(); row++) {
      int series = rows.series(row);
      long index = step.indexOf(rows.time(row));
      if (index > last[series] - most && !Float.isNaN(rows.value(row))) {
        first[series] = Math.min(first[series], index);
      }
    }
    Arrays.setAll(counts, series -> new int[(int) (last[series] - first[series] + 1)]);
  }

  private void count() {
    for (int row = 0; row < rows.rows(); row++) {
      long at = position(row);
      if (at >= 0 && !Float.isNaN(rows.value(row))) {
        counts[rows.series(row)][(int) at]++;
      }
    }
  }

  private long position(int row) {
    return step.indexOf(rows.time(row)) - first[rows.series(row)];
  }

  /** Counts the steps whose number of values passes the test. */
  long steps(IntPredicate values) {
    return Stream.of(counts).flatMapToInt(IntStream::of).filter(values).count();
  }

  /** Returns whether the steps have different numbers of rows, unlike those of a few sensors. */
  boolean rowsVary() {
    long filled = steps(values -> values > 0);
    long usual = Math.round((double) rows.rows() / filled);
    return steps(values -> values == usual) < 0.8 * filled;
  }

  Observations rows() {
    return rows;
  }

  TimeStep step() {
    return step;
  }

  boolean isFuture(int row) {
    return step.indexOf(rows.time(row)) > last[rows.series(row)];
  }

  boolean plansAhead() {
    long planning = IntStream.range(0, last.length).filter(i -> lastRow[i] > last[i]).count();
    return Shares.isMost(planning, last.length);
  }

  long start() {
    return LongStream.of(first).min().orElseThrow();
  }

  /** The step after the last value of any series. */
  long end() {
    return LongStream.of(last).max().orElseThrow() + 1;
  }

  /** Returns the series in the order of their first rows. A step without a value is a gap. */
  List<Series> series(Combine combine) {
    float[][] values = merged(rows::value, last, combine);
    List<float[][]> inputs =
        IntStream.range(0, rows.inputs())
            .mapToObj(input -> merged(row -> rows.input(input, row), lastRow, Combine.MEAN))
            .toList();
    List<List<String>> ids = rows.ids();
    return IntStream.range(0, values.length)
        .mapToObj(i ->
            new Series(
                ids.get(i), first[i], values[i], inputs.stream().map(input -> input[i]).toList()))
        .toList();
  }

  private float[][] merged(IntToDoubleFunction cell, long[] until, Combine combine) {
    float[][] merged = new float[first.length][];
    // How many rows a step has, or for the last value the time of that row.
    double[][] seen = new double[first.length][];
    Arrays.setAll(merged, i -> new float[(int) (until[i] - first[i] + 1)]);
    Arrays.setAll(seen, i -> new double[merged[i].length]);
    Stream.of(merged).forEach(row -> Arrays.fill(row, Float.NaN));
    for (int row = 0; row < rows.rows(); row++) {
      float[] own = merged[rows.series(row)];
      long at = position(row);
      float number = (float) cell.applyAsDouble(row);
      if (at >= 0 && at < own.length && !Float.isNaN(number)) {
        add(
            own,
            seen[rows.series(row)],
            (int) at,
            number,
            combine == Combine.LAST ? rows.time(row) : Double.NaN);
      }
    }
    for (int series = 0; combine == Combine.MEAN && series < merged.length; series++) {
      for (int at = 0; at < merged[series].length; at++) {
        merged[series][at] /= (float) seen[series][at];
      }
    }
    return merged;
  }

  /** Adds the number to the sum or, if it has a time, keeps the latest number. */
  private static void add(float[] values, double[] seen, int at, float number, double time) {
    if (Double.isNaN(time)) {
      values[at] = seen[at]++ == 0 ? number : values[at] + number;
    } else if (Float.isNaN(values[at]) || time >= seen[at]) {
      values[at] = number;
      seen[at] = time;
    }
  }
}
