package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.ForecastBlend;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.data.extension.forecast.Series;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Forecasts series from their ends, with prediction intervals. */
record ForecastPredictor(ForecastPreparation model, ForecastEnsemble ensemble) {
  private static final int BATCH_SIZE = 32;

  @FunctionalInterface
  interface Receiver {
    void accept(Series series, List<PredictedNumber> steps) throws IOException;
  }

  /** Passes on the forecasts batch by batch, so that the receiver can stop the rest by throwing. */
  void predict(List<Series> all, Receiver receiver) throws IOException {
    ConformalIntervals intervals = new ConformalIntervals(model);
    ForecastBlend blend =
        Objects.requireNonNullElseGet(
            model.blend(), () -> new ForecastBlend(Map.of(), intervals.defaultMargins(), null));
    for (int from = 0; from < all.size(); from += BATCH_SIZE) {
      List<Series> batch = all.subList(from, Math.min(all.size(), from + BATCH_SIZE));
      List<Series> pasts =
          batch.stream()
              .map(series -> series.before(series.end(), model.source(), model.horizon()))
              .toList();
      List<Map<String, double[]>> forecasts = ensemble.forecast(pasts);
      for (int i = 0; i < batch.size(); i++) {
        double[] mean = ForecastEnsemble.mean(pasts.get(i), forecasts.get(i), blend.weights());
        receiver.accept(
            batch.get(i), intervals.predictionIntervals(mean, pasts.get(i), blend.margins()));
      }
    }
  }
}
