package io.trainyard.engine.forecast;

import io.trainyard.data.forecast.Series;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The forecast of one series from an origin in the past, with what happened then.
 *
 * @param past all that the members knew
 * @param actual NaN for a gap, and after the end
 * @param mean of the members, with the weights that earlier errors gave
 */
@SuppressWarnings("ArrayRecordComponent") // They are never compared.
record Backtest(
    Series past, double[] actual, Map<String, double[]> members, double[] mean, double[] baseline) {

  long origin() {
    return past.end();
  }

  /** The steps ahead whose true values are known. */
  IntStream observedSteps() {
    return IntStream.range(0, actual.length).filter(ahead -> !Double.isNaN(actual[ahead]));
  }

  /** Backtests that overlap judge the same values, which count once. */
  static long distinctValues(List<Backtest> backtests) {
    return backtests.stream()
        .flatMap(backtest -> backtest.observedSteps().mapToObj(i -> List.of(backtest.past().id(), backtest.origin() + i)))
        .distinct()
        .count();
  }

  DoubleStream errors(double[] forecast) {
    return observedSteps().mapToDouble(ahead -> Math.abs(forecast[ahead] - actual[ahead]));
  }
}
