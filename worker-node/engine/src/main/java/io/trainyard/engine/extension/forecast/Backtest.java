package io.trainyard.engine.extension.forecast;

import io.trainyard.data.extension.forecast.Series;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The forecast of one series from an origin in the past, with the values that actually followed.
 *
 * @param past the series up to the origin, which is all that the members saw
 * @param actual the true values of the horizon; NaN for a gap and after the end of the series
 * @param members the forecast of each member, by its name
 * @param mean the forecast of the ensemble, weighted by the errors before the origin
 * @param baseline the seasonal naive forecast
 */
@SuppressWarnings("ArrayRecordComponent") // They are never compared.
record Backtest(
    Series past, double[] actual, Map<String, double[]> members, double[] mean, double[] baseline) {

  long origin() {
    return past.end();
  }

  /** Returns the steps of the horizon whose true values are known. */
  IntStream observedSteps() {
    return IntStream.range(0, actual.length).filter(ahead -> !Double.isNaN(actual[ahead]));
  }

  /**
   * Counts the true values that the backtests cover. Where backtests overlap, a value counts once.
   */
  static long distinctValues(List<Backtest> backtests) {
    return backtests.stream()
        .flatMap(backtest ->
            backtest
                .observedSteps()
                .mapToObj(i -> List.of(backtest.past().id(), backtest.origin() + i)))
        .distinct()
        .count();
  }

  DoubleStream errors(double[] forecast) {
    return observedSteps().mapToDouble(ahead -> Math.abs(forecast[ahead] - actual[ahead]));
  }
}
