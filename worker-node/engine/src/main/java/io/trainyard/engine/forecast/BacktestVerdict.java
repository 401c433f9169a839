package io.trainyard.engine.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.MemberScore;
import io.trainyard.contract.score.NumberErrors;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** What the backtests of a model say about it, in the unit of its label. */
record BacktestVerdict(ForecastPreparation model, List<Backtest> backtests) {
  NumberErrors errors() {
    double rmse = Math.sqrt(errors(Backtest::mean).map(off -> off * off).average().orElse(0));
    return new NumberErrors(
        errors(Backtest::mean).count(),
        error(Backtest::mean),
        rmse,
        null,
        error(Backtest::baseline),
        List.of());
  }

  /** Null without backtests. */
  @Nullable Estimate estimate() {
    if (backtests.isEmpty()) {
      return null;
    }
    int season = LastSeason.of(model).season();
    ForecastSpan span =
        new ForecastSpan(
            model.horizon(),
            model.step().word(),
            season == 1
                ? ForecastSpan.LAST_VALUE
                : model.step().wordForSteps(season).orElse("season"),
            (int) backtests.stream().mapToLong(Backtest::origin).distinct().count());
    return Estimate.ofErrors(errors(), independentErrors()).withSpan(span);
  }

  /**
   * The errors of one backtest share its miss of the level, so they count as their square root.
   * Backtests that overlap judge the same values, which count once.
   */
  private double independentErrors() {
    long values =
        backtests.stream()
            .flatMap(
                test -> test.judged().mapToObj(i -> List.of(test.past().id(), test.origin() + i)))
            .distinct()
            .count();
    return Math.max(1, values / Math.sqrt(model.horizon()));
  }

  List<MemberScore> members(Map<String, Double> weights) {
    return weights.entrySet().stream()
        .map(
            one ->
                new MemberScore(
                    one.getKey(),
                    error(test -> Objects.requireNonNull(test.members().get(one.getKey()))),
                    one.getValue()))
        .toList();
  }

  private double error(Function<Backtest, double[]> forecast) {
    return errors(forecast).average().orElse(0);
  }

  private DoubleStream errors(Function<Backtest, double[]> forecast) {
    return backtests.stream().flatMapToDouble(test -> test.errors(forecast.apply(test)));
  }
}
