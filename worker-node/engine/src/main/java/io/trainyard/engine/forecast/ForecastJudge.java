package io.trainyard.engine.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.ForecastBlend;
import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.data.forecast.Series;
import io.trainyard.engine.kind.ModelInUse;
import io.trainyard.engine.kind.WholeTables;
import io.trainyard.engine.model.TrainedModel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs the backtests of a trained model, and gives it their weights and ranges. */
record ForecastJudge(ForecastPreparation forecast) {
  WholeTables.Judged judge(TrainedModel trained, ModelInUse inUse, Runnable step)
      throws IOException {
    List<Series> all = forecast.history().stream().map(Series::of).toList();
    Members members = Members.of(forecast, inUse);
    List<Backtest> backtests = new Backtests(forecast, members, step).run(all);
    Map<String, Double> weights = MemberWeights.of(members, backtests, Long.MAX_VALUE);
    List<Double> margins = new Margins(forecast).measured(backtests);
    ForecastPreparation blended = forecast.withBlend(new ForecastBlend(weights, margins));

    Charts charts = new Charts(blended, margins, backtests);
    List<ForecastChart> drawn = new ArrayList<>();
    new Forecasts(blended, members)
        .of(charts.shown(all), (series, steps) -> drawn.add(charts.of(series, steps)));
    BacktestVerdict verdict = new BacktestVerdict(blended, backtests);
    Estimate estimate = verdict.estimate();
    return new WholeTables.Judged(
        trained.with(trained.provenance().withPreparation(blended)),
        Assessment.ofForecast(estimate, findings(estimate), verdict.members(weights), drawn),
        verdict.errors());
  }

  /** A series that repeats itself exactly leaves nothing to gain. */
  private static List<Finding> findings(@Nullable Estimate estimate) {
    if (estimate == null || estimate.beatsBaseline() || estimate.baseline() == 0) {
      return List.of();
    }
    FindingCode code =
        estimate.value() < estimate.baseline()
            ? FindingCode.FORECAST_BARELY_BETTER
            : FindingCode.FORECAST_NO_BETTER;
    return List.of(code.with(Remedy.addData()));
  }
}
