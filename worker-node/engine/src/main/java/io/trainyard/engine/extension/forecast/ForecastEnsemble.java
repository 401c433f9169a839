package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.forecast.ForecastBlend;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.score.MemberScore;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.data.extension.forecast.SpecialDays;
import io.trainyard.engine.extension.forecast.classical.ExponentialSmoothing;
import io.trainyard.engine.extension.forecast.classical.Theta;
import io.trainyard.engine.kind.InferenceModel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The forecasters of a model by their names. The model predicts their weighted mean. */
record ForecastEnsemble(ForecastPreparation model, Map<String, Forecaster> byName) {
  private static final int BATCH_SIZE = 32;

  @FunctionalInterface
  interface Receiver {
    void accept(Series series, List<PredictedNumber> steps) throws IOException;
  }

  /** Creates all members. This is the only place that lists them. */
  static ForecastEnsemble of(ForecastPreparation model, InferenceModel inference) {
    Map<String, Forecaster> all = new LinkedHashMap<>();
    all.put(MemberScore.NETWORK, new NetworkForecaster(model, inference.network()));
    all.put("smoothing", new ExponentialSmoothing(model.step(), model.horizon()));
    all.put("theta", new Theta(model.step(), model.horizon()));
    Encoder.of(inference.settings())
        .ifPresent(
            encoder -> all.put(encoder.key(), PretrainedForecaster.of(model, inference, encoder)));
    return new ForecastEnsemble(model, all);
  }

  /**
   * Forecasts series from their ends, with prediction intervals. It passes on the forecasts batch
   * by batch, so that the receiver can stop the rest by throwing.
   */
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
      List<Map<String, double[]>> forecasts = forecast(pasts);
      for (int i = 0; i < batch.size(); i++) {
        double[] mean = mean(pasts.get(i), forecasts.get(i), blend.weights());
        receiver.accept(
            batch.get(i), intervals.predictionIntervals(mean, pasts.get(i), blend.margins()));
      }
    }
  }

  /**
   * Returns each member's forecast for each series. The effects of special days are removed from
   * the past, and applied to the forecasts afterwards.
   */
  List<Map<String, double[]>> forecast(List<Series> pasts) {
    List<Map<String, double[]>> all = new ArrayList<>();
    pasts.forEach(past -> all.add(new LinkedHashMap<>()));
    List<SpecialDays> special =
        pasts.stream().map(past -> SpecialDays.of(past, model.source(), model.step())).toList();
    List<Series> adjusted =
        IntStream.range(0, pasts.size())
            .mapToObj(i -> special.get(i).removedFrom(pasts.get(i)))
            .toList();
    byName.forEach((name, member) -> {
      List<double[]> forecasts = member.forecast(adjusted);
      for (int i = 0; i < forecasts.size(); i++) {
        all.get(i).put(name, withSpecialDays(forecasts.get(i), pasts.get(i).end(), special.get(i)));
      }
    });
    return all;
  }

  private static double[] withSpecialDays(double[] adjusted, long origin, SpecialDays special) {
    return IntStream.range(0, adjusted.length)
        .mapToDouble(ahead -> adjusted[ahead] * special.factorAt(origin + ahead))
        .toArray();
  }

  /** Returns the weighted mean, which is never negative if the past never was. */
  static double[] mean(Series past, Map<String, double[]> forecasts, Map<String, Double> weights) {
    double[] mean = new double[forecasts.values().iterator().next().length];
    double total =
        forecasts.keySet().stream().mapToDouble(name -> weights.getOrDefault(name, 0.0)).sum();
    forecasts.forEach((name, forecast) -> {
      double weight = total > 0 ? weights.getOrDefault(name, 0.0) / total : 1.0 / forecasts.size();
      Arrays.setAll(mean, ahead -> mean[ahead] + weight * forecast[ahead]);
    });
    double floor = floor(past);
    return DoubleStream.of(mean).map(value -> Math.max(floor, value)).toArray();
  }

  static double floor(Series past) {
    return past.known().allMatch(value -> value >= 0) ? 0 : Double.NEGATIVE_INFINITY;
  }
}
