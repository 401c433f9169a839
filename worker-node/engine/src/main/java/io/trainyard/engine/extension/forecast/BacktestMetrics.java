package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.forecast.SeriesScore;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.MemberScore;
import io.trainyard.contract.score.NumberErrors;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** The metrics of a model's backtests, in the unit of its label. */
record BacktestMetrics(ForecastPreparation model, List<Backtest> backtests) {
  NumberErrors errors() {
    double rmse = Math.sqrt(errors(Backtest::mean).map(error -> error * error).average().orElse(0));
    return new NumberErrors(
        errors(Backtest::mean).count(),
        error(Backtest::mean),
        rmse,
        null,
        error(Backtest::baseline),
        List.of());
  }

  /** Returns null if there are no backtests. */
  @Nullable Estimate estimate() {
    if (backtests.isEmpty()) {
      return null;
    }
    int season = SeasonalNaive.of(model).season();
    ForecastSpan span =
        new ForecastSpan(
            model.horizon(),
            model.step().word(),
            season == 1
                ? ForecastSpan.LAST_VALUE
                : model.step().wordForSteps(season).orElse("season"),
            (int) backtests.stream().mapToLong(Backtest::origin).distinct().count(),
            new ForecastSpan.Details(
                bySeries().size(), reportedRelativeError(), beatsBaselineSignificantly()));
    return Estimate.ofErrors(errors(), effectiveSampleSize()).withSpan(span);
  }

  /**
   * The errors of one backtest are correlated through its level, so a horizon of h steps counts as
   * the square root of h items.
   */
  private double effectiveSampleSize() {
    return Math.max(1, Backtest.distinctValues(backtests) / Math.sqrt(model.horizon()));
  }

  /**
   * Runs a paired t-test, which is more sensitive than comparing means because both forecasts err
   * at the same hard times. Each horizon of each series counts once, and the gains are normalised
   * so that a shock cannot dominate.
   */
  private boolean beatsBaselineSignificantly() {
    Map<List<Object>, double[]> periods = new LinkedHashMap<>();
    for (Backtest backtest : backtests) {
      for (int i : backtest.observedSteps().toArray()) {
        long period = (backtest.origin() + i - model.cutoff()) / model.horizon();
        double[] sums =
            periods.computeIfAbsent(List.of(backtest.past().id(), period), key -> new double[2]);
        sums[0] += Math.abs(backtest.mean()[i] - backtest.actual()[i]);
        sums[1] += Math.abs(backtest.baseline()[i] - backtest.actual()[i]);
      }
    }
    double[] gains =
        periods.values().stream()
            .mapToDouble(sums -> (sums[1] - sums[0]) / (sums[1] + sums[0]))
            .filter(Double::isFinite)
            .toArray();
    double mean = DoubleStream.of(gains).average().orElse(0);
    double sumOfSquares = DoubleStream.of(gains).map(gain -> Math.pow(gain - mean, 2)).sum();
    int degreesOfFreedom = gains.length - 1;
    return degreesOfFreedom >= 2
        && error(Backtest::mean) < error(Backtest::baseline)
        && mean
            > StudentT.quantile(degreesOfFreedom)
                * Math.sqrt(sumOfSquares / degreesOfFreedom / gains.length);
  }

  /**
   * Returns the mean absolute error divided by the mean true value (WAPE). It is NaN unless the
   * values are non-negative amounts.
   */
  double relativeError() {
    DoubleSummaryStatistics actual =
        backtests.stream()
            .flatMapToDouble(
                backtest -> backtest.observedSteps().mapToDouble(i -> backtest.actual()[i]))
            .summaryStatistics();
    return new HorizonTotals(model).areMeaningful() && actual.getMin() >= 0
        ? error(Backtest::mean) / actual.getAverage()
        : Double.NaN;
  }

  private @Nullable Double reportedRelativeError() {
    double relative = relativeError();
    return relative <= 1 ? relative : null;
  }

  /**
   * Returns the score of each series, the worst first: by relative error if it is defined, and
   * otherwise by absolute error.
   */
  List<SeriesScore> series(Map<List<String>, PredictedNumber> totals) {
    return bySeries().values().stream()
        .map(ofSeries -> new BacktestMetrics(model, ofSeries))
        .sorted(
            Comparator.<BacktestMetrics>comparingDouble(ofSeries -> -ofSeries.relativeError())
                .thenComparingDouble(ofSeries -> -ofSeries.error(Backtest::mean)))
        .map(ofSeries -> ofSeries.score(totals))
        .toList();
  }

  private SeriesScore score(Map<List<String>, PredictedNumber> totals) {
    List<String> id = backtests.get(0).past().id();
    return new SeriesScore(
        ForecastCharts.name(model, id),
        error(Backtest::mean),
        error(Backtest::baseline),
        reportedRelativeError(),
        totals.get(id));
  }

  private Map<List<String>, List<Backtest>> bySeries() {
    return backtests.stream()
        .collect(
            Collectors.groupingBy(
                backtest -> backtest.past().id(), LinkedHashMap::new, Collectors.toList()));
  }

  List<MemberScore> members(Map<String, Double> weights) {
    return weights.entrySet().stream()
        .map(entry ->
            new MemberScore(
                entry.getKey(),
                error(backtest -> Objects.requireNonNull(backtest.members().get(entry.getKey()))),
                entry.getValue()))
        .toList();
  }

  private double error(Function<Backtest, double[]> forecast) {
    return errors(forecast).average().orElse(0);
  }

  private DoubleStream errors(Function<Backtest, double[]> forecast) {
    return backtests.stream()
        .flatMapToDouble(backtest -> backtest.errors(forecast.apply(backtest)));
  }
}
