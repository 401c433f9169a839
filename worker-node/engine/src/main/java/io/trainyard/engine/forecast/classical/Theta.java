package io.trainyard.engine.forecast.classical;

import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.forecast.Series;
import io.trainyard.engine.forecast.Forecaster;
import java.util.Arrays;
import java.util.List;

/**
 * The Theta method of Assimakopoulos and Nikolopoulos (2000), in the form of Hyndman and Billah
 * (2003): a smoothed level that drifts with half the slope of the whole series.
 */
public record Theta(TimeStep step, int horizon) implements Forecaster {
  /** The normal quantile of the usual test for a season, at 90 %. */
  private static final double SIGNIFICANT = 1.645;

  @Override
  public List<double[]> forecast(List<Series> pasts) {
    return PerSeriesPipeline.forecast(pasts, step, horizon, this::forecastOne);
  }

  private double[] forecastOne(double[] values, int length) {
    boolean seasonal = length > 1 && repeatsAfter(values, length);
    Seasonality season = seasonal ? Seasonality.of(values, length, true) : Seasonality.none();
    return season.around(values, this::drifting);
  }

  private double[] drifting(double[] values) {
    EtsModel.Fit fit = new EtsModel(values, Seasonality.none(), false, false).fit(horizon);
    double drift = EtsModel.slope(values) / 2;
    // The level lags behind by the mean age of the values in it.
    double lag = 0;
    for (int i = 0; i < values.length; i++) {
      lag = 1 + (1 - fit.alpha()) * lag;
    }
    double[] next = new double[horizon];
    for (int i = 0; i < horizon; i++) {
      next[i] = fit.forecast()[i] + drift * (i + lag);
    }
    return next;
  }

  /** Whether the autocorrelation at this lag stands out, by Bartlett's formula for its variance. */
  private static boolean repeatsAfter(double[] values, int length) {
    double mean = Arrays.stream(values).average().orElseThrow();
    double[] covariances = new double[length + 1];
    for (int lag = 0; lag <= length; lag++) {
      for (int i = lag; i < values.length; i++) {
        covariances[lag] += (values[i] - mean) * (values[i - lag] - mean);
      }
    }
    double squares = Arrays.stream(covariances, 1, length).map(c -> c * c).sum();
    double variance = (covariances[0] * covariances[0] + 2 * squares) / values.length;
    return Math.abs(covariances[length]) > SIGNIFICANT * Math.sqrt(variance);
  }
}
