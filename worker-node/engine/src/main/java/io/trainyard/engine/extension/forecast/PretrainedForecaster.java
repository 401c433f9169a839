package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.engine.encoder.ChronosTokens;
import io.trainyard.engine.kind.InferenceModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Forecasts with a pretrained model (Chronos). It chooses the context length and the covariates
 * within a budget of tokens, because every token costs the same time.
 *
 * @param model returns the forecast of each group, which is a series with its covariates
 */
record PretrainedForecaster(
    ForecastSource source,
    TimeStep step,
    int horizon,
    Function<List<ChronosTokens>, List<double[]>> model)
    implements Forecaster {
  /** These tokens take one thread about 0.3 s. Only horizons of several hundred steps need more. */
  private static final int TOKEN_BUDGET = 96;

  /** Covariates never shorten the context below this many steps, or below two horizons. */
  private static final int MIN_CONTEXT = 192;

  private static final double SECONDS_PER_TOKEN = 0.0035;

  static Forecaster of(ForecastPreparation model, InferenceModel inference, Encoder encoder) {
    return new PretrainedForecaster(
        model.source(),
        model.step(),
        model.horizon(),
        groups -> inference.pretrained().apply(encoder, groups));
  }

  /** Returns roughly how long one thread needs for one series. */
  static double seconds(ForecastPreparation model) {
    int variates = 1 + model.source().inputs().size();
    int all = variates * ChronosTokens.count(model.scaling().longest(), model.horizon());
    return SECONDS_PER_TOKEN * Math.min(TOKEN_BUDGET, all);
  }

  @Override
  public List<double[]> forecast(List<Series> pasts) {
    return model.apply(pasts.stream().map(this::group).toList());
  }

  private ChronosTokens group(Series series) {
    int minContext = Math.min(series.length(), Math.max(MIN_CONTEXT, 2 * horizon));
    int maxCovariates = Math.max(0, TOKEN_BUDGET / ChronosTokens.count(minContext, horizon) - 1);
    List<Integer> inputs =
        bestCovariates(series.before(series.end(), source, horizon, minContext), maxCovariates);
    int patches = TOKEN_BUDGET / (1 + inputs.size()) - ChronosTokens.count(0, horizon);
    int contextLength =
        Math.min(series.length(), Math.max(minContext, patches * ChronosTokens.PATCH));
    Series context = series.before(series.end(), source, horizon, contextLength);
    if (context.known().findAny().isEmpty()) {
      float last = (float) series.known().reduce((earlier, later) -> later).orElseThrow();
      return new ChronosTokens(List.of(new float[] {last}), 1, horizon);
    }
    List<float[]> variates = new ArrayList<>(List.of(context.values()));
    inputs.forEach(input -> variates.add(context.inputs().get(input)));
    return new ChronosTokens(variates, contextLength, horizon);
  }

  /** Prefers covariates that are known in advance, and drops constant ones. */
  private List<Integer> bestCovariates(Series recent, int maxCount) {
    int season = step.season(recent.length() / 2);
    double[] relevance =
        recent.inputs().stream()
            .mapToDouble(input -> relevance(recent.values(), input, season))
            .toArray();
    return IntStream.range(0, relevance.length)
        .filter(input -> Double.isFinite(relevance[input]))
        .boxed()
        .sorted(
            Comparator.<Integer, Boolean>comparing(i -> !source.inputs().get(i).known())
                .thenComparingDouble(i -> -relevance[i]))
        .limit(maxCount)
        .toList();
  }

  /**
   * Returns the absolute correlation of the seasonal differences, so that a shared trend or season,
   * which the model sees anyway, does not count. It is NaN if either has only differences of 0.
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
