package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.data.extension.forecast.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Collects the data of the forecast charts that the control center and the report draw. */
record ForecastCharts(ForecastPreparation model, List<Double> margins, List<Backtest> backtests) {
  private static final int MIN_VALUES = 120;
  private static final int MAX_VALUES = 1500;

  /** Chooses the series with the largest values among those that have backtests. */
  List<Series> shown(List<Series> all) {
    Set<List<String>> tested =
        backtests.stream().map(backtest -> backtest.past().id()).collect(Collectors.toSet());
    return Backtester.bySize(all.stream().filter(series -> tested.contains(series.id())).toList())
        .stream()
        .limit(ForecastChart.MAX_SERIES)
        .toList();
  }

  static String name(ForecastPreparation model, List<String> id) {
    return id.isEmpty() ? model.source().label() : String.join(" ", id);
  }

  ForecastChart of(Series series, List<PredictedNumber> forecast) {
    long length = Math.min(MAX_VALUES, Math.max(MIN_VALUES, 2 * (series.end() - model.cutoff())));
    long first = Math.max(series.first(), series.end() - length);
    List<@Nullable Double> values = new ArrayList<>();
    for (long time = first; time < series.end(); time++) {
      float value = series.valueAt(time);
      values.add(Float.isNaN(value) ? null : Double.valueOf(Float.toString(value)));
    }
    return new ForecastChart(
        name(model, series.id()),
        LongStream.range(first, series.end() + model.horizon())
            .mapToObj(model.step()::text)
            .toList(),
        values,
        new ForecastChart.Part(values.size(), forecast),
        parts(series, first));
  }

  /** Chooses backtests that do not overlap, going back from the latest one. */
  private List<ForecastChart.Part> parts(Series series, long first) {
    List<ForecastChart.Part> parts = new ArrayList<>();
    long laterOrigin = Long.MAX_VALUE;
    for (int i = backtests.size() - 1; i >= 0; i--) {
      Backtest backtest = backtests.get(i);
      if (backtest.past().id().equals(series.id())
          && backtest.origin() >= first
          && backtest.origin() + model.horizon() <= laterOrigin) {
        List<PredictedNumber> steps =
            new ConformalIntervals(model)
                .predictionIntervals(backtest.mean(), backtest.past(), margins);
        int observedSteps = (int) Math.min(steps.size(), series.end() - backtest.origin());
        parts.add(
            0,
            new ForecastChart.Part(
                (int) (backtest.origin() - first), steps.subList(0, observedSteps)));
        laterOrigin = backtest.origin();
      }
    }
    return parts;
  }
}
