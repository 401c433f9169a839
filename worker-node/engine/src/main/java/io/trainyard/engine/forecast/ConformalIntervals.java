package io.trainyard.engine.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.data.forecast.ClosedTimes;
import io.trainyard.data.forecast.Series;
import io.trainyard.data.forecast.SpecialDays;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The ranges of a forecast, by split conformal prediction with normalised errors (Papadopoulos et
 * al., 2002; Lei et al., 2018). Errors count relative to the usual error of their series, and grow
 * with a power of the distance; the backtests give that power and the quantile.
 */
record ConformalIntervals(ForecastPreparation model) {
  static final double COVERAGE = 0.9;
  private static final double MIN_GROWTH = 0.1;
  private static final double MAX_GROWTH = 0.8;
  private static final int RECENT = 100;

  /** A change counts as at most so many typical ones, so that a shock is soon forgotten. */
  private static final double MAX_CHANGE = 5;

  /** A series stood still at an origin if its usual error is so many times larger at its end. */
  private static final double STILL = 10;

  /** Nine in ten normally distributed errors are within so many times their mean size. */
  private static final double NORMAL = 2.06;

  /** For a model that has no backtests yet. */
  List<Double> defaultMargins() {
    return grown(NORMAL, 0.3);
  }

  List<Double> fitMargins(List<Backtest> backtests) {
    List<Miss> errors = errors(backtests);
    if (errors.size() < 1 / (1 - COVERAGE)) {
      return defaultMargins();
    }
    double growth = growth(errors);
    double[] sorted =
        errors.stream()
            .mapToDouble(miss -> miss.size() / StrictMath.pow(miss.ahead() + 1, growth))
            .sorted()
            .toArray();
    int rank = (int) Math.min(sorted.length, Math.ceil(COVERAGE * (sorted.length + 1)));
    return grown(sorted[rank - 1], growth);
  }

  private record Miss(int ahead, double size) {}

  /**
   * During a long pause, the usual error is almost 0, and the first values after it would be off by
   * billions of it. Such errors count relative to the usual error at the end of the series.
   */
  private List<Miss> errors(List<Backtest> backtests) {
    Set<List<String>> tested =
        backtests.stream().map(test -> test.past().id()).collect(Collectors.toSet());
    Map<List<String>, Double> latest = new HashMap<>();
    model.history().stream()
        .filter(series -> tested.contains(series.id()))
        .forEach(series -> latest.put(series.id(), usualError(Series.of(series))));
    return backtests.stream()
        .flatMap(test -> errors(test, latest.getOrDefault(test.past().id(), 0.0)))
        .toList();
  }

  /** A series may have values at a time that was closed until the origin. */
  private Stream<Miss> errors(Backtest test, double latest) {
    double then = usualError(test.past());
    boolean still = latest > STILL * then;
    double[] usual = usualErrors(test.past(), still ? latest : then);
    return test.observedSteps()
        // That the pause was forecast exactly would shrink the range after it to nothing.
        .filter(i -> !still || test.actual()[i] != test.past().valueAt(test.origin() - 1))
        .filter(i -> usual[i] > 0)
        .mapToObj(i -> new Miss(i, Math.abs(test.mean()[i] - test.actual()[i]) / usual[i]));
  }

  /** The mean size of the errors of each origin, the earliest first. */
  SortedMap<Long, Double> meanResidualByOrigin(List<Backtest> backtests) {
    return backtests.stream()
        .collect(
            Collectors.groupingBy(
                Backtest::origin,
                TreeMap::new,
                Collectors.flatMapping(
                    test -> errors(test, 0), Collectors.averagingDouble(Miss::size))));
  }

  /** For each step ahead: 0 at a closed time, and more on a special day with larger values. */
  private double[] usualErrors(Series past, double usual) {
    LongPredicate closed = ClosedTimes.of(past, model);
    SpecialDays special = SpecialDays.of(past, model.source(), model.step());
    return LongStream.range(past.end(), past.end() + model.horizon())
        .mapToDouble(time -> closed.test(time) ? 0 : usual * Math.max(1, special.factorAt(time)))
        .toArray();
  }

  /** From the errors of the near and the far half of the horizon. */
  private double growth(List<Miss> errors) {
    int farthest = errors.stream().mapToInt(Miss::ahead).max().orElseThrow();
    Map<Boolean, List<Miss>> halves =
        errors.stream().collect(Collectors.partitioningBy(miss -> 2 * miss.ahead() > farthest));
    double growth =
        StrictMath.log(ratio(halves, Miss::size))
            / StrictMath.log(ratio(halves, miss -> miss.ahead() + 1));
    return Double.isNaN(growth) ? MIN_GROWTH : Math.max(MIN_GROWTH, Math.min(MAX_GROWTH, growth));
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
    double[] all =
        IntStream.range(
                Math.max(season, values.length - Math.max(RECENT, 4 * season)), values.length)
            .mapToDouble(i -> Math.abs(values[i] - values[i - season]))
            .toArray();
    // Models of 0.3.0 have measured their margins without this limit.
    double most = model.source().reading() == null ? Double.MAX_VALUE : MAX_CHANGE * typical(all);
    DoubleSummaryStatistics changes =
        DoubleStream.of(all).map(change -> Math.min(most, change)).summaryStatistics();
    double size = Math.abs(values[values.length - 1]);
    double unknown = 0.3 * size / Math.pow(1.0 + changes.getCount(), 2);
    return Math.max(changes.getAverage() + unknown, 1e-3 * model.scaling().spread());
  }

  /** The median of those that are not 0, as most are for a product that is seldom sold. */
  private static double typical(double[] changes) {
    double[] sorted = DoubleStream.of(changes).filter(change -> change > 0).sorted().toArray();
    return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
  }

  /** How far the range of each step reaches to either side. */
  double[] halfWidths(Series past, List<Double> margins) {
    double[] widths = usualErrors(past, usualError(past));
    Arrays.setAll(widths, i -> margins.get(i) * widths[i]);
    return widths;
  }

  List<PredictedNumber> predictionIntervals(double[] forecast, Series past, List<Double> margins) {
    double[] widths = halfWidths(past, margins);
    LongPredicate closed = ClosedTimes.of(past, model);
    double floor = ForecastEnsemble.floor(past);
    return IntStream.range(0, forecast.length)
        .mapToObj(
            i ->
                closed.test(past.end() + i)
                    ? new PredictedNumber(0, 0, 0)
                    : new PredictedNumber(
                        forecast[i],
                        Math.max(floor, forecast[i] - widths[i]),
                        forecast[i] + widths[i]))
        .toList();
  }
}
