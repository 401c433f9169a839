package io.trainyard.engine.extension.forecast.classical;

import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.engine.extension.forecast.Forecaster;
import java.util.Arrays;
import java.util.List;

/**
 * The Theta method of Assimakopoulos and Nikolopoulos (2000), in the form of Hyndman and Billah
 * (2003): a smoothed level that drifts with half the slope of the whole series.
 */
public record Theta(TimeStep step, int horizon) implements Forecaster {
  /** The normal quantile of the usual seasonality test at the 90 % level. */
  private static final double Z_SCORE = 1.645;

  @Override
  public List<double[]> forecast(List<Series> pasts) {
    return PerSeriesPipeline.forecast(pasts, step, horizon, this::forecastOne);
  }

  private double[] forecastOne(double[] values, int seasonLength) {
    boolean seasonal = seasonLength > 1 && isSeasonal(values, seasonLength);
    Seasonality season = seasonal ? Seasonality.of(values, seasonLength, true) : Seasonality.none();
    return season.around(values, this::forecastWithDrift);
  }

  private double[] forecastWithDrift(double[] values) {
    EtsModel.Fit fit = new EtsModel(values, Seasonality.none(), false, false).fit(horizon);
    double drift = EtsModel.slope(values) / 2;
    // The level lags behind by the mean age of the values in it.
    double lag = 0;
    for (int i = 0; i < values.length; i++) {
      lag = 1 + (1 - fit.alpha()) * lag;
    }
    double[] forecast = new double[horizon];
    for (int i = 0; i < horizon; i++) {
      forecast[i] = fit.forecast()[i] + drift * (i + lag);
    }
    return forecast;
  }

  /**
   * Tests whether the autocorrelation at the seasonal lag is significant, with Bartlett's formula
   * for its variance.
   */
  private static boolean isSeasonal(double[] values, int seasonLength) {
    double mean = Arrays.stream(values).average().orElseThrow();
    double[] covariances = new double[seasonLength + 1];
    for (int lag = 0; lag <= seasonLength; lag++) {
      for (int i = lag; i < values.length; i++) {
        covariances[lag] += (values[i] - mean) * (values[i - lag] - mean);
      }
    }
    double sumOfSquares =
        Arrays.stream(covariances, 1, seasonLength)
            .map(covariance -> covariance * covariance)
            .sum();
    double variance = (covariances[0] * covariances[0] + 2 * sumOfSquares) / values.length;
    return Math.abs(covariances[seasonLength]) > Z_SCORE * Math.sqrt(variance);
  }
}
