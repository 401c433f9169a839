package io.trainyard.engine.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.engine.extension.forecast.classical.ExponentialSmoothing;
import io.trainyard.engine.extension.forecast.classical.Theta;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BacktesterTest {
  private static final int DAYS = 200;
  private static final int CUTOFF = 160;
  private static final int HORIZON = 7;
  private static final TimeStep STEP = TimeStep.of(TimeStep.Unit.DAY, 1, 0, 1);

  /** Sales with a week, and visitors whose future nobody knows. */
  private static List<Series> shops(int count, int changedFrom) {
    SplittableRandom random = new SplittableRandom(1);
    List<Series> shops = new ArrayList<>();
    for (int shop = 0; shop < count; shop++) {
      float[] sales = new float[DAYS];
      float[] visitors = new float[DAYS];
      double level = 300 + 1000 * shop;
      for (int day = 0; day < DAYS; day++) {
        double change = day < changedFrom ? 1 : -1.3;
        level += 3 * random.nextGaussian();
        sales[day] =
            (float) (change * (level + (day % 7 == 5 ? 40 : 0) + 3 * random.nextGaussian()));
        visitors[day] = (float) (change * random.nextDouble());
      }
      shops.add(new Series(List.of("s" + shop), 0, sales, List.of(visitors)));
    }
    return shops;
  }

  private static ForecastPreparation model(List<Series> all) {
    return new ForecastPreparation(
        new ForecastSource(
            "day",
            List.of(),
            NumericColumnFormat.DECIMAL_POINT,
            List.of("shop"),
            "sales",
            false,
            List.of(new ForecastSource.Input("visitors", null, false)),
            null,
            Map.of()),
        STEP,
        HORIZON,
        CUTOFF,
        new ForecastPreparation.Scaling(0, 1, CUTOFF, List.of(new Feature("visitors", 0, 1))),
        new NumberLabel(
            0, new NumberLabel.Levels(-8, 8, 0, 1), new NumberLabel.Targets(-8, 8, null, 0, 1)),
        all.stream().map(Series::stored).toList(),
        null);
  }

  /** Its answer depends on every feature. */
  private static float[][] network(List<float[]> items) {
    return items.stream()
        .map(item -> IntStream.range(0, item.length).mapToDouble(i -> item[i]).sum())
        .map(sum -> new float[] {(float) (sum / 50)})
        .toArray(float[][]::new);
  }

  private static List<Backtest> backtests(List<Series> all) {
    ForecastPreparation model = model(all);
    Map<String, Forecaster> members = new LinkedHashMap<>();
    members.put("network", new NetworkForecaster(model, BacktesterTest::network));
    members.put("smoothing", new ExponentialSmoothing(STEP, HORIZON));
    members.put("theta", new Theta(STEP, HORIZON));
    return new Backtester(model, new ForecastEnsemble(model, members), () -> {}).run(all);
  }

  @Test
  void valuesFromItsOriginOnDoNotChangeTheForecastOfABacktest() {
    List<Backtest> real = backtests(shops(3, DAYS));
    long origin = real.get(real.size() / 2).origin();

    List<Backtest> changed = backtests(shops(3, (int) origin));

    assertThat(changed).hasSameSizeAs(real).hasSize(3 * 16);
    for (int i = 0; i < real.size(); i++) {
      if (real.get(i).origin() <= origin) {
        assertThat(changed.get(i).mean()).containsExactly(real.get(i).mean());
        assertThat(changed.get(i).baseline()).containsExactly(real.get(i).baseline());
      } else {
        assertThat(changed.get(i).mean()).isNotEqualTo(real.get(i).mean());
      }
    }
  }

  @Test
  void aPretrainedMemberStartsWithHalfTheWeight() {
    Forecaster any = new Theta(STEP, HORIZON);
    ForecastEnsemble members =
        new ForecastEnsemble(
            model(shops(1, DAYS)),
            Map.of("network", any, "smoothing", any, "theta", any, "chronos-2", any));

    assertThat(EnsembleWeights.of(members, List.of(), CUTOFF)).containsEntry("chronos-2", 0.5);
  }

  @Test
  void rangesWidenAndHoldNineTimesInTenForOtherSeries() {
    List<Series> all = shops(40, DAYS);
    ConformalIntervals margins = new ConformalIntervals(model(all));
    List<Double> measured = margins.fitMargins(backtests(all.subList(0, 20)));

    double held =
        backtests(all.subList(20, 40)).stream()
            .flatMapToInt(test -> {
              var steps = margins.predictionIntervals(test.mean(), test.past(), measured);
              return test.observedSteps()
                  .map(i ->
                      Math.abs(test.actual()[i] - test.mean()[i])
                              <= steps.get(i).high() - test.mean()[i]
                          ? 1
                          : 0);
            })
            .average()
            .orElseThrow();

    assertThat(held).isBetween(0.85, 0.95);
    assertThat(measured).isSorted().doesNotHaveDuplicates();
  }
}
