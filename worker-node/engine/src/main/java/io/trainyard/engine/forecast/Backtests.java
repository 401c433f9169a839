package io.trainyard.engine.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.data.forecast.Series;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Forecasts from origins between the cutoff and the end. Nothing in a backtest rests on a value
 * from its origin on: the network learned before the cutoff, the other members see only the past,
 * and the weights follow from earlier errors.
 *
 * @param step called between pieces of work; it may throw to stop
 */
record Backtests(ForecastPreparation model, Members members, Runnable step) {
  private static final int MOST_SERIES = 100;
  private static final int MOST_ORIGINS = 16;

  /** Of all series together, because a pretrained member takes a while for each. */
  private static final int MOST_FORECASTS = 300;

  private static final int AT_ONCE = 32;

  static int mostForecasts(ForecastPreparation model) {
    return Math.min(MOST_FORECASTS, MOST_ORIGINS * model.history().size());
  }

  /** The oldest first. */
  List<Backtest> run(List<Series> all) {
    List<Series> tested = sample(all);
    List<Backtest> done = new ArrayList<>();
    for (long origin : origins(tested)) {
      Map<String, Double> weights = MemberWeights.of(members, done, origin);
      List<Series> known = tested.stream().filter(one -> canBeTested(one, origin)).toList();
      for (int from = 0; from < known.size(); from += AT_ONCE) {
        done.addAll(
            run(known.subList(from, Math.min(known.size(), from + AT_ONCE)), origin, weights));
        step.run();
      }
    }
    return done;
  }

  /** Evenly through the series, from the largest values to the smallest. */
  private List<Series> sample(List<Series> all) {
    List<Series> sorted =
        bySize(
            all.stream()
                .filter(one -> one.first() < model.cutoff() && one.end() > model.cutoff())
                .toList());
    int count = Math.min(MOST_SERIES, sorted.size());
    return IntStream.range(0, count)
        .mapToObj(i -> sorted.get((2 * i + 1) * sorted.size() / (2 * count)))
        .toList();
  }

  /** The largest values first. */
  static List<Series> bySize(List<Series> all) {
    IdentityHashMap<Series, Double> sizes = new IdentityHashMap<>();
    all.forEach(one -> sizes.put(one, -one.known().map(Math::abs).average().orElse(0)));
    return all.stream().sorted(Comparator.comparing(sizes::get)).toList();
  }

  private long[] origins(List<Series> tested) {
    long[] ends = tested.stream().mapToLong(Series::end).sorted().toArray();
    long end = ends.length == 0 ? model.cutoff() : ends[ends.length / 2];
    long room = Math.max(0, end - model.horizon() - model.cutoff());
    long count =
        Math.min(room + 1, Math.min(MOST_ORIGINS, MOST_FORECASTS / Math.max(1, tested.size())));
    return LongStream.range(0, count)
        .map(i -> model.cutoff() + i * room / Math.max(1, count - 1))
        .toArray();
  }

  private boolean canBeTested(Series series, long origin) {
    return past(series, origin).known().findAny().isPresent()
        && DoubleStream.of(actual(series, origin)).anyMatch(Double::isFinite);
  }

  private List<Backtest> run(List<Series> some, long origin, Map<String, Double> weights) {
    List<Series> pasts = some.stream().map(one -> past(one, origin)).toList();
    List<Map<String, double[]>> forecasts = members.forecast(pasts);
    List<double[]> baselines = LastSeason.of(model).forecast(pasts);
    return IntStream.range(0, some.size())
        .mapToObj(
            i ->
                new Backtest(
                    pasts.get(i),
                    actual(some.get(i), origin),
                    forecasts.get(i),
                    Members.mean(pasts.get(i), forecasts.get(i), weights),
                    baselines.get(i)))
        .toList();
  }

  private Series past(Series series, long origin) {
    return series.before(origin, model.source(), model.horizon());
  }

  private double[] actual(Series series, long origin) {
    return LongStream.range(origin, origin + model.horizon())
        .mapToDouble(series::valueAt)
        .toArray();
  }
}
