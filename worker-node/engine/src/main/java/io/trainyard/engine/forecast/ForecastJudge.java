package io.trainyard.engine.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.ForecastBlend;
import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.score.Assessment;
import io.trainyard.data.forecast.EndedSeries;
import io.trainyard.data.forecast.Series;
import io.trainyard.engine.kind.ModelInUse;
import io.trainyard.engine.kind.WholeTables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the backtests of a trained model, and gives it their weights and ranges. */
record ForecastJudge(ForecastPreparation forecast) {
  WholeTables.Judged judge(ModelInUse inUse, Runnable step) throws IOException {
    List<Series> all = forecast.history().stream().map(Series::of).toList();
    ForecastEnsemble ensemble = ForecastEnsemble.of(forecast, inUse);
    List<Backtest> backtests = new Backtests(forecast, ensemble, step).run(all);
    Map<String, Double> weights = EnsembleWeights.of(ensemble, backtests, Long.MAX_VALUE);
    Shock shock = Shock.among(new ConformalIntervals(forecast).byOrigin(backtests)).orElse(null);
    ForecastBlend blend = blend(weights, shock == null ? backtests : shock.removedFrom(backtests));
    ForecastPreparation blended = forecast.withBlend(blend);
    Charts charts = new Charts(blended, blend.margins(), backtests);
    Totals sums = new Totals(blended);
    List<ForecastChart> drawn = new ArrayList<>();
    Map<List<String>, PredictedNumber> totals = new HashMap<>();
    new Forecasts(blended, ensemble)
        .of(
            charts.shown(EndedSeries.current(all, forecast)),
            (series, steps) -> {
              drawn.add(charts.of(series, steps));
              totals.put(series.id(), sums.of(series, steps).number());
            });
    BacktestVerdict verdict = new BacktestVerdict(blended, backtests);
    return new WholeTables.Judged(
        blended,
        Assessment.ofForecast(
            verdict.estimate(),
            new ForecastFindings(blended, all, verdict).of(shock),
            verdict.members(weights),
            drawn,
            verdict.series(sums.haveMeaning() ? totals : Map.of())),
        verdict.errors());
  }

  private ForecastBlend blend(Map<String, Double> weights, List<Backtest> usual) {
    List<Double> margins = new ConformalIntervals(forecast).measured(usual);
    return new ForecastBlend(weights, margins, new Totals(forecast).measured(usual, margins));
  }
}
