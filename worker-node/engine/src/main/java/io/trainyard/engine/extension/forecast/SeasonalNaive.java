package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.data.extension.forecast.Series;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The baseline forecast, which repeats the last season, or the last value if there is no season.
 */
record SeasonalNaive(int season, int horizon) implements Forecaster {
  static SeasonalNaive of(ForecastPreparation model) {
    return new SeasonalNaive(model.step().season(model.scaling().longest()), model.horizon());
  }

  @Override
  public List<double[]> forecast(List<Series> pasts) {
    return pasts.stream().map(past -> repeated(past.filled(season))).toList();
  }

  private double[] repeated(double[] values) {
    int length = values.length >= season ? season : 1;
    return IntStream.range(0, horizon)
        .mapToDouble(ahead -> values[values.length - length + ahead % length])
        .toArray();
  }
}
