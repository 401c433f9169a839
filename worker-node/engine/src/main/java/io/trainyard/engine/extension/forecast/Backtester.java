package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.data.extension.forecast.Series;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Rolling-origin cross-validation: it forecasts from origins between the cutoff and the end of the
 * series. No backtest depends on a value from its origin on, because the network was trained before
 * the cutoff, the other members see only the past, and the weights come from earlier errors.
 *
 * @param cancelCheck is called between pieces of work, and may throw to stop
 */
record Backtester(ForecastPreparation model, ForecastEnsemble ensemble, Runnable cancelCheck) {
  private static final int MAX_SERIES = 100;
  private static final int MAX_ORIGINS = 16;

  /** This limits the forecasts of all series together, because a pretrained member is slow. */
  private static final int MAX_FORECASTS = 300;

  private static final int BATCH_SIZE = 32;

  static int maxForecasts(ForecastPreparation model) {
    return Math.min(MAX_FORECASTS, MAX_ORIGINS * model.history().size());
  }

  /** Returns the backtests, the oldest origin first. */
  List<Backtest> run(List<Series> all) {
    List<Series> tested = sample(all);
    List<Start> starts =
        LongStream.of(origins(tested))
            .boxed()
            .flatMap(origin -> tested.stream().map(series -> start(series, origin)))
            .filter(Start::canBeScored)
            .toList();
    List<Backtest> done = new ArrayList<>();
    // A batch spans several origins, so that even a single series keeps all threads busy.
    for (int from = 0; from < starts.size(); from += BATCH_SIZE) {
      run(starts.subList(from, Math.min(starts.size(), from + BATCH_SIZE)), done);
      cancelCheck.run();
    }
    return done;
  }

  @SuppressWarnings("ArrayRecordComponent") // They are never compared.
  private record Start(Series past, double[] actual) {
    boolean canBeScored() {
      return past.known().findAny().isPresent()
          && DoubleStream.of(actual).anyMatch(Double::isFinite);
    }
  }

  private Start start(Series series, long origin) {
    return new Start(
        series.before(origin, model.source(), model.horizon()),
        LongStream.range(origin, origin + model.horizon()).mapToDouble(series::valueAt).toArray());
  }

  private void run(List<Start> starts, List<Backtest> done) {
    List<Series> pasts = starts.stream().map(Start::past).toList();
    List<Map<String, double[]>> forecasts = ensemble.forecast(pasts);
    List<double[]> baselines = SeasonalNaive.of(model).forecast(pasts);
    for (int i = 0; i < starts.size(); i++) {
      Series past = pasts.get(i);
      double[] mean =
          ForecastEnsemble.mean(
              past, forecasts.get(i), EnsembleWeights.of(ensemble, done, past.end()));
      done.add(
          new Backtest(past, starts.get(i).actual(), forecasts.get(i), mean, baselines.get(i)));
    }
  }

  /** Samples the series evenly, from those with the largest values to those with the smallest. */
  private List<Series> sample(List<Series> all) {
    List<Series> sorted =
        bySize(
            all.stream()
                .filter(series -> series.first() < model.cutoff() && series.end() > model.cutoff())
                .toList());
    int count = Math.min(MAX_SERIES, sorted.size());
    return IntStream.range(0, count)
        .mapToObj(i -> sorted.get((2 * i + 1) * sorted.size() / (2 * count)))
        .toList();
  }

  /** Sorts series by their mean absolute value, the largest first. */
  static List<Series> bySize(List<Series> all) {
    IdentityHashMap<Series, Double> sizes = new IdentityHashMap<>();
    all.forEach(series -> sizes.put(series, -series.known().map(Math::abs).average().orElse(0)));
    return all.stream().sorted(Comparator.comparing(sizes::get)).toList();
  }

  private long[] origins(List<Series> tested) {
    long[] ends = tested.stream().mapToLong(Series::end).sorted().toArray();
    long end = ends.length == 0 ? model.cutoff() : ends[ends.length / 2];
    long originRange = Math.max(0, end - model.horizon() - model.cutoff());
    long count =
        Math.min(
            originRange + 1, Math.min(MAX_ORIGINS, MAX_FORECASTS / Math.max(1, tested.size())));
    return LongStream.range(0, count)
        .map(i -> model.cutoff() + i * originRange / Math.max(1, count - 1))
        .toArray();
  }
}
