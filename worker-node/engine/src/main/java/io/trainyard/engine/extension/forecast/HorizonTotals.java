package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.forecast.ForecastBlend;
import io.trainyard.contract.forecast.ForecastTotal;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.data.extension.forecast.Series;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;

/**
 * The totals of a forecast over its horizon, with their prediction intervals. How much the errors
 * of the steps cancel depends on the data, so the backtests measure it.
 */
record HorizonTotals(ForecastPreparation model) {
  /**
   * With fewer independent backtests, an empirical quantile is too noisy, and Student's t is used.
   */
  private static final int MIN_SAMPLES_FOR_QUANTILE = 40;

  /** Returns whether the values are amounts such as sales, and not levels such as a temperature. */
  boolean areMeaningful() {
    SeriesReading reading = model.source().reading();
    return reading != null
        && (reading.combine() == ReadingOptions.Combine.SUM
            || reading.combine() == ReadingOptions.Combine.COUNT);
  }

  /** Fits {@link ForecastBlend#totalShare}, which is 1 if the errors never cancel. */
  double fitWidthFraction(List<Backtest> backtests, List<Double> margins) {
    double[] fractions =
        backtests.stream()
            .mapToDouble(backtest -> widthFraction(backtest, margins))
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    if (fractions.length == 0 || model.horizon() == 1) {
      return 1;
    }
    double effectiveSampleSize =
        Math.max(1, (double) Backtest.distinctValues(backtests) / model.horizon());
    double rootMeanSquare =
        Math.sqrt(
            DoubleStream.of(fractions)
                .map(fraction -> fraction * fraction)
                .average()
                .orElseThrow());
    int rank =
        Math.min(
            fractions.length,
            (int) Math.ceil(ConformalIntervals.COVERAGE * (fractions.length + 1)));
    return Math.min(
        1,
        effectiveSampleSize < MIN_SAMPLES_FOR_QUANTILE
            ? StudentT.quantile(effectiveSampleSize) * rootMeanSquare
            : fractions[rank - 1]);
  }

  private double widthFraction(Backtest backtest, List<Double> margins) {
    double[] widths = new ConformalIntervals(model).halfWidths(backtest.past(), margins);
    double error =
        backtest.observedSteps().mapToDouble(i -> backtest.mean()[i] - backtest.actual()[i]).sum();
    return Math.abs(error) / backtest.observedSteps().mapToDouble(i -> widths[i]).sum();
  }

  /** Returns the total of a forecast from the end of a series. */
  ForecastTotal of(Series series, List<PredictedNumber> steps) {
    ForecastBlend blend = model.blend();
    double fraction = blend == null ? 1 : Objects.requireNonNullElse(blend.totalShare(), 1.0);
    double sum = steps.stream().mapToDouble(PredictedNumber::value).sum();
    double width = fraction * steps.stream().mapToDouble(step -> step.high() - step.value()).sum();
    double lowest = steps.stream().mapToDouble(PredictedNumber::low).sum();
    return new ForecastTotal(
        ForecastCharts.name(model, series.id()),
        model.step().text(series.end()),
        model.step().text(series.end() + steps.size() - 1),
        new PredictedNumber(sum, Math.max(lowest, sum - width), sum + width));
  }
}
