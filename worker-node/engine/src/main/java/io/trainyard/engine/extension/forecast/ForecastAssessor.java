package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.ForecastBlend;
import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Caveat;
import io.trainyard.data.extension.forecast.EndedSeries;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.engine.kind.InferenceModel;
import io.trainyard.engine.kind.WholeTablePredictor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the backtests of a trained model, and fits its ensemble weights and prediction intervals to
 * them.
 */
record ForecastAssessor(ForecastPreparation forecast) {
  WholeTablePredictor.Assessed assess(InferenceModel inference, Runnable cancelCheck)
      throws IOException {
    List<Series> all = forecast.history().stream().map(Series::of).toList();
    ForecastEnsemble ensemble = ForecastEnsemble.of(forecast, inference);
    List<Backtest> backtests = new Backtester(forecast, ensemble, cancelCheck).run(all);
    Map<String, Double> weights = EnsembleWeights.of(ensemble, backtests, Long.MAX_VALUE);
    Shock shock =
        Shock.among(new ConformalIntervals(forecast).meanResidualByOrigin(backtests)).orElse(null);
    ForecastBlend blend = blend(weights, shock == null ? backtests : shock.removedFrom(backtests));
    ForecastPreparation blended = forecast.withBlend(blend);
    ForecastCharts charts = new ForecastCharts(blended, blend.margins(), backtests);
    HorizonTotals horizonTotals = new HorizonTotals(blended);
    List<ForecastChart> drawn = new ArrayList<>();
    Map<List<String>, PredictedNumber> totals = new HashMap<>();
    new ForecastPredictor(blended, ensemble)
        .predict(
            charts.shown(EndedSeries.current(all, forecast)),
            (series, steps) -> {
              drawn.add(charts.of(series, steps));
              totals.put(series.id(), horizonTotals.of(series, steps).number());
            });
    BacktestMetrics metrics = new BacktestMetrics(blended, backtests);
    return new WholeTablePredictor.Assessed(
        blended,
        Assessment.ofForecast(
                metrics.estimate(),
                new ForecastFindings(blended, all, metrics).of(shock),
                metrics.members(weights),
                drawn,
                metrics.series(horizonTotals.areMeaningful() ? totals : Map.of()))
            .withCaveat(
                new ConformalIntervals(forecast).mostlyPaused(backtests)
                    ? Caveat.AFTER_PAUSE
                    : null),
        metrics.errors());
  }

  private ForecastBlend blend(Map<String, Double> weights, List<Backtest> withoutShock) {
    List<Double> margins = new ConformalIntervals(forecast).fitMargins(withoutShock);
    return new ForecastBlend(
        weights, margins, new HorizonTotals(forecast).fitWidthFraction(withoutShock, margins));
  }
}
