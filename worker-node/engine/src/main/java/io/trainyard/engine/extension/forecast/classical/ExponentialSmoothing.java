package io.trainyard.engine.extension.forecast.classical;

import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.engine.extension.forecast.Forecaster;
import io.trainyard.engine.extension.forecast.classical.EtsModel.Fit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Fits every {@link EtsModel} that a series allows, and averages their forecasts with Akaike
 * weights. That is more stable than choosing one of several that fit about equally well.
 */
public record ExponentialSmoothing(TimeStep step, int horizon) implements Forecaster {
  /**
   * This flattens the weights, because the AICc measures one step ahead and not a whole horizon.
   */
  private static final double WEIGHT_TEMPERATURE = 4;

  @Override
  public List<double[]> forecast(List<Series> pasts) {
    return PerSeriesPipeline.forecast(pasts, step, horizon, this::forecastOne);
  }

  private double[] forecastOne(double[] values, int season) {
    List<Fit> fits = fits(values, season);
    double bestAicc = fits.stream().mapToDouble(Fit::aicc).min().orElseThrow();
    if (Double.isInfinite(bestAicc)) {
      // There are too few values to compare the models, and the first is the simplest.
      return fits.get(0).forecast();
    }
    double[] sums = new double[horizon];
    double weightSum = 0;
    for (Fit fit : fits) {
      double weight = StrictMath.exp((bestAicc - fit.aicc()) / 2 / WEIGHT_TEMPERATURE);
      if (weight > 0) {
        weightSum += weight;
        Arrays.setAll(sums, i -> sums[i] + weight * fit.forecast()[i]);
      }
    }
    double total = weightSum;
    return Arrays.stream(sums).map(sum -> sum / total).toArray();
  }

  private List<Fit> fits(double[] values, int seasonLength) {
    boolean positive = Arrays.stream(values).allMatch(value -> value > 0);
    List<Seasonality> seasons = new ArrayList<>(List.of(Seasonality.none()));
    if (seasonLength > 1) {
      seasons.add(Seasonality.of(values, seasonLength, false));
      Seasonality multiplicative = Seasonality.of(values, seasonLength, true);
      if (multiplicative.multiplicative()) {
        seasons.add(multiplicative);
      }
    }
    List<Fit> fits = new ArrayList<>();
    for (Seasonality season : seasons) {
      for (boolean trended : List.of(false, true)) {
        // A multiplicative season with additive errors is numerically unstable.
        if (!season.multiplicative()) {
          fits.add(new EtsModel(values, season, trended, false).fit(horizon));
        }
        if (positive) {
          fits.add(new EtsModel(values, season, trended, true).fit(horizon));
        }
      }
    }
    return fits;
  }
}
