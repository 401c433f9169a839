package io.trainyard.engine.extension.forecast;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * The range of origins around one event that the backtests missed by far, such as a lockdown. It
 * says nothing about normal times, but spoils several backtests and would dominate the prediction
 * intervals.
 */
record Shock(long first, long last) {
  private static final int MIN_ORIGINS = 8;

  /** A shock has a peak of this many times the median error of the origins. */
  private static final double PEAK_FACTOR = 6;

  /** Adjacent origins belong to the shock while their error is this many times the median. */
  private static final double NEAR_FACTOR = 2;

  /**
   * Returns empty if there is no shock, if it has not ended, or if there are several, which makes
   * them normal.
   */
  static Optional<Shock> among(SortedMap<Long, Double> errorsByOrigin) {
    List<Long> origins = List.copyOf(errorsByOrigin.keySet());
    List<Double> errors = List.copyOf(errorsByOrigin.values());
    if (errors.size() < MIN_ORIGINS) {
      return Optional.empty();
    }
    double median = errors.stream().sorted().toList().get((errors.size() - 1) / 2);
    int[] peaks =
        IntStream.range(0, errors.size())
            .filter(i -> errors.get(i) > PEAK_FACTOR * median)
            .toArray();
    if (peaks.length == 0 || median == 0) {
      return Optional.empty();
    }
    int first = peaks[0];
    int last = first;
    while (first > 0 && errors.get(first - 1) > NEAR_FACTOR * median) {
      first--;
    }
    while (last + 1 < errors.size() && errors.get(last + 1) > NEAR_FACTOR * median) {
      last++;
    }
    boolean isOver = last + 1 < errors.size();
    boolean isOnlyOne = peaks[peaks.length - 1] <= last;
    return isOver && isOnlyOne
        ? Optional.of(new Shock(origins.get(first), origins.get(last)))
        : Optional.empty();
  }

  List<Backtest> removedFrom(List<Backtest> backtests) {
    return backtests.stream()
        .filter(backtest -> backtest.origin() < first || backtest.origin() > last)
        .toList();
  }
}
