package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.data.extension.forecast.ClosedTimes;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.data.extension.forecast.SpecialDays;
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
 * The prediction intervals of a forecast, by split conformal prediction with normalised residuals
 * (Papadopoulos et al., 2002; Lei et al., 2018). A residual is divided by the {@link #errorScale}
 * of its series, and the margin grows with a power of the distance ahead. The backtests give that
 * exponent and the quantile.
 */
record ConformalIntervals(ForecastPreparation model) {
  static final double COVERAGE = 0.9;
  private static final double MIN_EXPONENT = 0.1;
  private static final double MAX_EXPONENT = 0.8;
  private static final int RECENT_STEPS = 100;

  /** A change is clipped to this multiple of the median one, so that a shock is soon forgotten. */
  private static final double MAX_CHANGE_FACTOR = 5;

  /** A series was paused at an origin if its error scale at its end is this many times larger. */
  private static final double PAUSE_FACTOR = 10;

  /** For normal errors, the 90 % margin is this many times the mean absolute error. */
  private static final double MARGIN_PER_MEAN_ERROR = 2.06;

  /** Returns the margins of a model that has no backtests yet. */
  List<Double> defaultMargins() {
    return marginsByStep(MARGIN_PER_MEAN_ERROR, 0.3);
  }

  /** Returns the margin of each step ahead, as a multiple of the error scale. */
  List<Double> fitMargins(List<Backtest> backtests) {
    List<Residual> residuals = residuals(backtests);
    if (residuals.size() < 1 / (1 - COVERAGE)) {
      return defaultMargins();
    }
    double exponent = fitExponent(residuals);
    double[] sorted =
        residuals.stream()
            .mapToDouble(
                residual -> residual.size() / StrictMath.pow(residual.ahead() + 1, exponent))
            .sorted()
            .toArray();
    int rank = (int) Math.min(sorted.length, Math.ceil(COVERAGE * (sorted.length + 1)));
    return marginsByStep(sorted[rank - 1], exponent);
  }

  private record Residual(int ahead, double size) {}

  /**
   * Returns the normalised residuals. During a long pause, the error scale is almost 0, and the
   * first values after it would have huge residuals. Those are divided by the scale at the end of
   * the series instead.
   */
  private List<Residual> residuals(List<Backtest> backtests) {
    Map<List<String>, Double> latestScale = latestScales(backtests);
    return backtests.stream()
        .flatMap(
            backtest -> residuals(backtest, latestScale.getOrDefault(backtest.past().id(), 0.0)))
        .toList();
  }

  /** Returns whether most backtests start in a long pause that is over. */
  boolean mostlyPaused(List<Backtest> backtests) {
    Map<List<String>, Double> latestScale = latestScales(backtests);
    long paused =
        backtests.stream()
            .filter(backtest ->
                latestScale.getOrDefault(backtest.past().id(), 0.0)
                    > PAUSE_FACTOR * errorScale(backtest.past()))
            .count();
    return 2 * paused > backtests.size();
  }

  private Map<List<String>, Double> latestScales(List<Backtest> backtests) {
    Set<List<String>> tested =
        backtests.stream().map(backtest -> backtest.past().id()).collect(Collectors.toSet());
    Map<List<String>, Double> scales = new HashMap<>();
    model.history().stream()
        .filter(series -> tested.contains(series.id()))
        .forEach(series -> scales.put(series.id(), errorScale(Series.of(series))));
    return scales;
  }

  /**
   * Skips times that were always closed before the origin, although the series may have values
   * there.
   */
  private Stream<Residual> residuals(Backtest backtest, double latestScale) {
    double scaleAtOrigin = errorScale(backtest.past());
    boolean paused = latestScale > PAUSE_FACTOR * scaleAtOrigin;
    double[] scale = errorScalesByStep(backtest.past(), paused ? latestScale : scaleAtOrigin);
    return backtest
        .observedSteps()
        // Exact forecasts of the pause would shrink the intervals after it to nothing.
        .filter(
            i -> !paused || backtest.actual()[i] != backtest.past().valueAt(backtest.origin() - 1))
        .filter(i -> scale[i] > 0)
        .mapToObj(
            i -> new Residual(i, Math.abs(backtest.mean()[i] - backtest.actual()[i]) / scale[i]));
  }

  /** Returns the mean normalised residual of each origin, the earliest first. */
  SortedMap<Long, Double> meanResidualByOrigin(List<Backtest> backtests) {
    return backtests.stream()
        .collect(
            Collectors.groupingBy(
                Backtest::origin,
                TreeMap::new,
                Collectors.flatMapping(
                    backtest -> residuals(backtest, 0),
                    Collectors.averagingDouble(Residual::size))));
  }

  /**
   * Returns the scale for each step ahead. It is 0 at a closed time, and larger on a special day
   * with larger values.
   */
  private double[] errorScalesByStep(Series past, double scale) {
    LongPredicate closed = ClosedTimes.of(past, model);
    SpecialDays special = SpecialDays.of(past, model.source(), model.step());
    return LongStream.range(past.end(), past.end() + model.horizon())
        .mapToDouble(time -> closed.test(time) ? 0 : scale * Math.max(1, special.factorAt(time)))
        .toArray();
  }

  /** Estimates the exponent from the residuals in the near and the far half of the horizon. */
  private double fitExponent(List<Residual> residuals) {
    int farthest = residuals.stream().mapToInt(Residual::ahead).max().orElseThrow();
    Map<Boolean, List<Residual>> halves =
        residuals.stream()
            .collect(Collectors.partitioningBy(residual -> 2 * residual.ahead() > farthest));
    double exponent =
        StrictMath.log(ratio(halves, Residual::size))
            / StrictMath.log(ratio(halves, residual -> residual.ahead() + 1));
    return Double.isNaN(exponent)
        ? MIN_EXPONENT
        : Math.max(MIN_EXPONENT, Math.min(MAX_EXPONENT, exponent));
  }

  private static double ratio(
      Map<Boolean, List<Residual>> halves, ToDoubleFunction<Residual> quantity) {
    Function<Boolean, Double> mean =
        far ->
            halves.getOrDefault(far, List.of()).stream().mapToDouble(quantity).average().orElse(0);
    return mean.apply(true) / mean.apply(false);
  }

  private List<Double> marginsByStep(double firstMargin, double exponent) {
    return IntStream.rangeClosed(1, model.horizon())
        .mapToObj(distance -> firstMargin * StrictMath.pow(distance, exponent))
        .toList();
  }

  /**
   * Returns the recent mean absolute error of the seasonal naive forecast, as in MASE. A short
   * series adds a fraction of its last value.
   */
  private double errorScale(Series past) {
    int season = model.step().season(past.length() / 2);
    double[] values = past.filled(season);
    double[] all =
        IntStream.range(
                Math.max(season, values.length - Math.max(RECENT_STEPS, 4 * season)), values.length)
            .mapToDouble(i -> Math.abs(values[i] - values[i - season]))
            .toArray();
    // Models of 0.3.0 fitted their margins without this limit.
    double maxChange =
        model.source().reading() == null
            ? Double.MAX_VALUE
            : MAX_CHANGE_FACTOR * nonZeroMedian(all);
    DoubleSummaryStatistics changes =
        DoubleStream.of(all).map(change -> Math.min(maxChange, change)).summaryStatistics();
    double size = Math.abs(values[values.length - 1]);
    double shortSeriesAllowance = 0.3 * size / Math.pow(1.0 + changes.getCount(), 2);
    return Math.max(changes.getAverage() + shortSeriesAllowance, 1e-3 * model.scaling().spread());
  }

  /** Ignores changes of 0, which are the majority for a product that is seldom sold. */
  private static double nonZeroMedian(double[] changes) {
    double[] sorted = DoubleStream.of(changes).filter(change -> change > 0).sorted().toArray();
    return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
  }

  double[] halfWidths(Series past, List<Double> margins) {
    double[] widths = errorScalesByStep(past, errorScale(past));
    Arrays.setAll(widths, i -> margins.get(i) * widths[i]);
    return widths;
  }

  List<PredictedNumber> predictionIntervals(double[] forecast, Series past, List<Double> margins) {
    double[] widths = halfWidths(past, margins);
    LongPredicate closed = ClosedTimes.of(past, model);
    double floor = ForecastEnsemble.floor(past);
    return IntStream.range(0, forecast.length)
        .mapToObj(i ->
            closed.test(past.end() + i)
                ? new PredictedNumber(0, 0, 0)
                : new PredictedNumber(
                    forecast[i], Math.max(floor, forecast[i] - widths[i]), forecast[i] + widths[i]))
        .toList();
  }
}
