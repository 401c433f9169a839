package io.trainyard.engine.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.data.forecast.Series;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ranges of a forecast. Errors count relative to the usual error of their series, and grow with
 * a power of the distance; the backtests give that power and the quantile (conformal prediction).
 */
record Margins(ForecastPreparation model) {
  private static final double HOLDS = 0.9;
  private static final double LEAST_GROWTH = 0.1;
  private static final double MOST_GROWTH = 0.8;
  private static final int RECENT = 100;

  /** Nine in ten normally distributed errors are within so many times their mean size. */
  private static final double NORMAL = 2.06;

  /** For a model that has no backtests yet. */
  List<Double> assumed() {
    return grown(NORMAL, 0.3);
  }

  List<Double> measured(List<Backtest> backtests) {
    List<Miss> errors = backtests.stream().flatMap(this::errors).toList();
    if (errors.size() < 1 / (1 - HOLDS)) {
      return assumed();
    }
    double growth = growth(errors);
    double[] sorted =
        errors.stream()
            .mapToDouble(one -> one.size() / StrictMath.pow(one.ahead() + 1, growth))
            .sorted()
            .toArray();
    int rank = (int) Math.min(sorted.length, Math.ceil(HOLDS * (sorted.length + 1)));
    return grown(sorted[rank - 1], growth);
  }

  private record Miss(int ahead, double size) {}

  private Stream<Miss> errors(Backtest test) {
    double usual = usualError(test.past());
    return test.judged()
        .mapToObj(i -> new Miss(i, Math.abs(test.mean()[i] - test.actual()[i]) / usual));
  }

  /** From the errors of the near and the far half of the horizon. */
  private double growth(List<Miss> errors) {
    int farthest = errors.stream().mapToInt(Miss::ahead).max().orElseThrow();
    Map<Boolean, List<Miss>> halves =
        errors.stream().collect(Collectors.partitioningBy(one -> 2 * one.ahead() > farthest));
    double growth =
        StrictMath.log(ratio(halves, Miss::size))
            / StrictMath.log(ratio(halves, one -> one.ahead() + 1));
    return Double.isNaN(growth)
        ? LEAST_GROWTH
        : Math.max(LEAST_GROWTH, Math.min(MOST_GROWTH, growth));
  }

  private static double ratio(Map<Boolean, List<Miss>> halves, ToDoubleFunction<Miss> of) {
    Function<Boolean, Double> mean =
        far -> halves.getOrDefault(far, List.of()).stream().mapToDouble(of).average().orElse(0);
    return mean.apply(true) / mean.apply(false);
  }

  private List<Double> grown(double first, double growth) {
    return IntStream.rangeClosed(1, model.horizon())
        .mapToObj(distance -> first * StrictMath.pow(distance, growth))
        .toList();
  }

  /** How far repeating the last season was off lately; a short series adds a share of its size. */
  private double usualError(Series past) {
    int season = model.step().season(past.length() / 2);
    double[] values = past.filled(season);
    DoubleSummaryStatistics changes =
        IntStream.range(
                Math.max(season, values.length - Math.max(RECENT, 4 * season)), values.length)
            .mapToDouble(i -> Math.abs(values[i] - values[i - season]))
            .summaryStatistics();
    double size = Math.abs(values[values.length - 1]);
    double unknown = 0.3 * size / Math.pow(1.0 + changes.getCount(), 2);
    return Math.max(changes.getAverage() + unknown, 1e-3 * model.scaling().spread());
  }

  List<PredictedNumber> around(double[] forecast, Series past, List<Double> margins) {
    double usual = usualError(past);
    double floor = Members.floor(past);
    return IntStream.range(0, forecast.length)
        .mapToObj(
            i ->
                new PredictedNumber(
                    forecast[i],
                    Math.max(floor, forecast[i] - margins.get(i) * usual),
                    forecast[i] + margins.get(i) * usual))
        .toList();
  }
}
