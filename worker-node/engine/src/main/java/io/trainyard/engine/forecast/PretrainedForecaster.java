package io.trainyard.engine.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.forecast.Series;
import io.trainyard.engine.encoder.ChronosTokens;
import io.trainyard.engine.kind.InferenceModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The member that a pretrained model forecasts for. It chooses how much of a series and which of
 * its inputs the model reads, because each token of each of them costs the same time.
 *
 * @param model gives the forecast of each group
 */
record PretrainedForecaster(
    ForecastSource source,
    TimeStep step,
    int horizon,
    Function<List<ChronosTokens>, List<double[]>> model)
    implements Forecaster {
  /** About 0.3 s of one thread. Only horizons of several hundred steps need more. */
  private static final int TOKENS = 96;

  /** Inputs never shorten the past below so many steps, or two horizons. */
  private static final int SHORTEST_PAST = 192;

  private static final double SECONDS_PER_TOKEN = 0.0035;

  /** For a model that has this encoder. */
  static Forecaster of(ForecastPreparation model, InferenceModel inUse, Encoder encoder) {
    return new PretrainedForecaster(
        model.source(),
        model.step(),
        model.horizon(),
        groups -> inUse.pretrained().apply(encoder, groups));
  }

  /** Roughly how long one thread needs for one series. */
  static double seconds(ForecastPreparation model) {
    int members = 1 + model.source().inputs().size();
    int all = members * ChronosTokens.count(model.scaling().longest(), model.horizon());
    return SECONDS_PER_TOKEN * Math.min(TOKENS, all);
  }

  @Override
  public List<double[]> forecast(List<Series> pasts) {
    return model.apply(pasts.stream().map(this::group).toList());
  }

  private ChronosTokens group(Series series) {
    int shortest = Math.min(series.length(), Math.max(SHORTEST_PAST, 2 * horizon));
    int room = Math.max(0, TOKENS / ChronosTokens.count(shortest, horizon) - 1);
    List<Integer> inputs = bestInputs(series.before(series.end(), source, horizon, shortest), room);
    int patches = TOKENS / (1 + inputs.size()) - ChronosTokens.count(0, horizon);
    int past = Math.min(series.length(), Math.max(shortest, patches * ChronosTokens.PATCH));
    Series read = series.before(series.end(), source, horizon, past);
    if (read.known().findAny().isEmpty()) {
      float last = (float) series.known().reduce((earlier, later) -> later).orElseThrow();
      return new ChronosTokens(List.of(new float[] {last}), 1, horizon);
    }
    List<float[]> members = new ArrayList<>(List.of(read.values()));
    inputs.forEach(input -> members.add(read.inputs().get(input)));
    return new ChronosTokens(members, past, horizon);
  }

  /** Those known in advance come first. An input that never changes says nothing. */
  private List<Integer> bestInputs(Series recent, int most) {
    int season = step.season(recent.length() / 2);
    double[] relevance =
        recent.inputs().stream()
            .mapToDouble(in -> relevance(recent.values(), in, season))
            .toArray();
    return IntStream.range(0, relevance.length)
        .filter(input -> Double.isFinite(relevance[input]))
        .boxed()
        .sorted(
            Comparator.<Integer, Boolean>comparing(i -> !source.inputs().get(i).known())
                .thenComparingDouble(i -> -relevance[i]))
        .limit(most)
        .toList();
  }

  /**
   * How closely the changes over a season agree, so that a shared trend or season, which the model
   * sees anyway, does not count. NaN if one of them has none.
   */
  private static double relevance(float[] values, float[] input, int season) {
    double products = 0;
    double valueSquares = 0;
    double inputSquares = 0;
    for (int i = season; i < values.length; i++) {
      double value = (double) values[i] - values[i - season];
      double other = (double) input[i] - input[i - season];
      if (Double.isFinite(value + other)) {
        products += value * other;
        valueSquares += value * value;
        inputSquares += other * other;
      }
    }
    return Math.abs(products) / Math.sqrt(valueSquares * inputSquares);
  }
}
