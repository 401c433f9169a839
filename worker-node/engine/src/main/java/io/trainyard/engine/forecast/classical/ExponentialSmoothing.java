package io.trainyard.engine.forecast.classical;

import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.forecast.Series;
import io.trainyard.engine.forecast.Forecaster;
import io.trainyard.engine.forecast.classical.EtsModel.Fit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Fits the forms of exponential smoothing that a series allows. Their forecasts get Akaike weights,
 * which is steadier than choosing one where several fit about equally well.
 */
public record ExponentialSmoothing(TimeStep step, int horizon) implements Forecaster {
  /** The criterion judges one step ahead, and so says less about a whole horizon. */
  private static final double CAUTION = 4;

  @Override
  public List<double[]> forecast(List<Series> pasts) {
    return PerSeriesPipeline.forecast(pasts, step, horizon, this::forecastOne);
  }

  private double[] forecastOne(double[] values, int season) {
    List<Fit> fits = fits(values, season);
    double best = fits.stream().mapToDouble(Fit::aicc).min().orElseThrow();
    if (Double.isInfinite(best)) {
      // There are too few values to compare forms; the first is the simplest.
      return fits.get(0).forecast();
    }
    double[] sums = new double[horizon];
    double weights = 0;
    for (Fit fit : fits) {
      double weight = StrictMath.exp((best - fit.aicc()) / 2 / CAUTION);
      if (weight > 0) {
        weights += weight;
        Arrays.setAll(sums, i -> sums[i] + weight * fit.forecast()[i]);
      }
    }
    double total = weights;
    return Arrays.stream(sums).map(sum -> sum / total).toArray();
  }

  private List<Fit> fits(double[] values, int length) {
    boolean positive = Arrays.stream(values).allMatch(value -> value > 0);
    List<Seasonality> seasons = new ArrayList<>(List.of(Seasonality.none()));
    if (length > 1) {
      seasons.add(Seasonality.of(values, length, false));
      Seasonality factors = Seasonality.of(values, length, true);
      if (factors.multiplicative()) {
        seasons.add(factors);
      }
    }
    List<Fit> fits = new ArrayList<>();
    for (Seasonality season : seasons) {
      for (boolean trended : List.of(false, true)) {
        // Factors with absolute errors are numerically unstable.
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
