package io.trainyard.engine.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.forecast.ForecastBlend;
import io.trainyard.contract.forecast.ForecastTotal;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.data.forecast.Series;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;

/**
 * The sums over the horizon. How far their errors cancel differs from table to table, so the
 * backtests measure it.
 */
record HorizonTotals(ForecastPreparation model) {
  /** With fewer, the largest errors say little about a quantile. */
  private static final int MANY = 40;

  /** Whether the values are amounts such as sales, and not levels such as a temperature. */
  boolean areMeaningful() {
    SeriesReading reading = model.source().reading();
    return reading != null
        && (reading.combine() == ReadingOptions.Combine.SUM
            || reading.combine() == ReadingOptions.Combine.COUNT);
  }

  /** See {@link ForecastBlend#totalShare}. Errors that never cancel give 1. */
  double fitWidthFraction(List<Backtest> backtests, List<Double> margins) {
    double[] shares =
        backtests.stream()
            .mapToDouble(test -> share(test, margins))
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    if (shares.length == 0 || model.horizon() == 1) {
      return 1;
    }
    double independent = Math.max(1, (double) Backtest.distinctValues(backtests) / model.horizon());
    double typical =
        Math.sqrt(DoubleStream.of(shares).map(share -> share * share).average().orElseThrow());
    int rank =
        Math.min(shares.length, (int) Math.ceil(ConformalIntervals.COVERAGE * (shares.length + 1)));
    return Math.min(
        1, independent < MANY ? StudentT.quantile(independent) * typical : shares[rank - 1]);
  }

  private double share(Backtest test, List<Double> margins) {
    double[] widths = new ConformalIntervals(model).halfWidths(test.past(), margins);
    double error = test.observedSteps().mapToDouble(i -> test.mean()[i] - test.actual()[i]).sum();
    return Math.abs(error) / test.observedSteps().mapToDouble(i -> widths[i]).sum();
  }

  /** Of the forecast from the end of a series. */
  ForecastTotal of(Series series, List<PredictedNumber> steps) {
    ForecastBlend blend = model.blend();
    double share = blend == null ? 1 : Objects.requireNonNullElse(blend.totalShare(), 1.0);
    double sum = steps.stream().mapToDouble(PredictedNumber::value).sum();
    double width = share * steps.stream().mapToDouble(step -> step.high() - step.value()).sum();
    double lowest = steps.stream().mapToDouble(PredictedNumber::low).sum();
    return new ForecastTotal(
        ForecastCharts.name(model, series.id()),
        model.step().text(series.end()),
        model.step().text(series.end() + steps.size() - 1),
        new PredictedNumber(sum, Math.max(lowest, sum - width), sum + width));
  }
}
