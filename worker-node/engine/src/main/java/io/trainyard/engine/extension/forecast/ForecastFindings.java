package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.data.extension.forecast.Series;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Diagnoses what limits a forecast. Only other data would help, so no finding has a remedy to run.
 */
record ForecastFindings(ForecastPreparation model, List<Series> all, BacktestMetrics metrics) {

  /** With errors above this share of the values, more history or columns would hardly help. */
  private static final double NOISY_RELATIVE_ERROR = 0.5;

  /** Christmas is one week of a year, so a model needs several years to learn it. */
  private static final int WEEKS_FOR_CHRISTMAS = 3 * 52;

  private static final int CHRISTMAS_DAY = 25;

  /** A yearly pattern differs from a trend only once it has repeated. */
  private static final int MIN_YEARS = 2;

  List<Finding> of(@Nullable Shock shock) {
    List<Finding> found = new ArrayList<>();
    Estimate estimate = metrics.estimate();
    // A series that repeats itself exactly leaves nothing to gain.
    if (estimate != null && !estimate.beatsBaseline() && estimate.baseline() > 0) {
      boolean better = estimate.value() < estimate.baseline();
      found.add(
          (better ? FindingCode.FORECAST_BARELY_BETTER : FindingCode.FORECAST_NO_BETTER)
              .with(Remedy.none()));
      advice().ifPresent(found::add);
    }
    if (missesChristmas()) {
      found.add(FindingCode.FORECAST_CHRISTMAS_WEEK.with(Remedy.none()));
    }
    if (shock != null) {
      TimeStep step = model.step();
      found.add(
          FindingCode.FORECAST_SHOCK.with(
              Remedy.none(), step.text(shock.first()), step.text(shock.last())));
    }
    return found.stream().limit(Finding.MAX_PER_RUN).toList();
  }

  /** Weekly series have no special days, and the backtests may not have covered Christmas. */
  private boolean missesChristmas() {
    long end = all.stream().mapToLong(Series::end).max().orElseThrow();
    return model.step().word().equals("week")
        && model.scaling().longest() < WEEKS_FOR_CHRISTMAS
        && LongStream.range(end, end + model.horizon())
            .mapToObj(week -> model.step().timeAt(week).orElseThrow())
            .anyMatch(start -> weekHasChristmasDay(start.getMonth(), start.getDayOfMonth()));
  }

  private static boolean weekHasChristmasDay(Month month, int firstDay) {
    return month == Month.DECEMBER && firstDay <= CHRISTMAS_DAY && CHRISTMAS_DAY < firstDay + 7;
  }

  private Optional<Finding> advice() {
    if (metrics.relativeError() > NOISY_RELATIVE_ERROR) {
      return Optional.of(FindingCode.FORECAST_MOSTLY_CHANCE.with(Remedy.none()));
    }
    // With many series, the model stores a shorter history than it was trained on.
    int steps = all.stream().mapToInt(Series::length).reduce(model.scaling().longest(), Math::max);
    for (int season : model.step().seasons()) {
      if (model.step().wordForSteps(season).equals(Optional.of("year"))
          && steps < MIN_YEARS * season) {
        return Optional.of(
            FindingCode.FORECAST_SHORT_HISTORY.with(Remedy.none(), steps, MIN_YEARS * season));
      }
    }
    return model.source().inputColumns(true).isEmpty()
        ? Optional.of(FindingCode.FORECAST_WITHOUT_PLANS.with(Remedy.none()))
        : Optional.empty();
  }
}
