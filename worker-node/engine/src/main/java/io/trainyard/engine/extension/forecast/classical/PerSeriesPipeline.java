package io.trainyard.engine.extension.forecast.classical;

import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.data.threads.ComputeThreads;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The preprocessing that the classical methods share. It fills gaps, and removes the effects of
 * covariates and all seasonality except one short season.
 */
final class PerSeriesPipeline {
  /** A longer season, such as 52 weeks, has too many effects to estimate each one separately. */
  private static final int LONGEST_SHORT_SEASON = 48;

  /**
   * Once the weekly season is removed, a year need not be whole weeks, so holidays keep their
   * dates.
   */
  private static final Map<Integer, Integer> YEAR_LENGTHS = Map.of(364, 365, 260, 261);

  @FunctionalInterface
  interface Method {
    /** The season length is 1 if there is none. Otherwise the values cover at least two seasons. */
    double[] forecast(double[] values, int season);
  }

  private PerSeriesPipeline() {}

  static List<double[]> forecast(List<Series> pasts, TimeStep step, int horizon, Method method) {
    double[][] forecast = new double[pasts.size()][];
    ComputeThreads.shared()
        .forEach(forecast.length, i -> forecast[i] = forecast(pasts.get(i), step, horizon, method));
    return List.of(forecast);
  }

  private static double[] forecast(Series past, TimeStep step, int horizon, Method method) {
    int season = step.season(past.length() / 2);
    double[] values = past.filled(season);
    double last = values[values.length - 1];
    double[] forecast = new double[horizon];
    if (Arrays.stream(values).allMatch(value -> value == last)) {
      Arrays.fill(forecast, last);
      return forecast;
    }
    List<Integer> seasons =
        step.seasons().stream()
            .map(length -> YEAR_LENGTHS.getOrDefault(length, length))
            .filter(length -> 2 * length <= values.length)
            .toList();
    double[] raw =
        ExogenousRegression.around(
            past, values, season, horizon, adjusted -> withSeasons(adjusted, seasons, method));
    Arrays.setAll(forecast, i -> Double.isFinite(raw[i]) ? raw[i] : last);
    return forecast;
  }

  private static double[] withSeasons(double[] values, List<Integer> seasons, Method method) {
    int first = seasons.isEmpty() ? 1 : seasons.get(0);
    if (first > LONGEST_SHORT_SEASON) {
      return Seasonality.regularized(values, first, true)
          .around(
              values,
              adjusted -> withSeasons(adjusted, seasons.subList(1, seasons.size()), method));
    }
    if (seasons.size() < 2) {
      return method.forecast(values, first);
    }
    Seasonality shorter = Seasonality.of(values, first, true);
    return Seasonality.regularized(
            shorter.removedFrom(values), seasons.get(1), shorter.multiplicative())
        .around(values, adjusted -> method.forecast(adjusted, first));
  }
}
