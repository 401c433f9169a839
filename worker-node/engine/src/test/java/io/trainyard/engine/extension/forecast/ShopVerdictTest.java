package io.trainyard.engine.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.forecast.ForecastBlend;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.SeriesScore;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.data.extension.forecast.Series;
import java.time.LocalDate;
import java.time.MonthDay;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Special days, ranges, totals and the verdict, with a member that is simple enough to foresee. */
class ShopVerdictTest {
  private static final int HORIZON = 14;
  private static final int TESTED = 8 * HORIZON;
  private static final TimeStep DAYS = TimeStep.of(TimeStep.Unit.DAY, 1, 0, 1);

  /** The mean of the last four weeks. */
  private static final Forecaster LEVEL =
      pasts ->
          pasts.stream()
              .map(past -> past.filled(7))
              .map(all -> Arrays.stream(all, all.length - 28, all.length).average().orElseThrow())
              .map(level -> IntStream.range(0, HORIZON).mapToDouble(ahead -> level).toArray())
              .toList();

  private static Series series(String name, int days, IntToDoubleFunction value) {
    float[] values = new float[days];
    for (int day = 0; day < days; day++) {
      values[day] = (float) value.applyAsDouble(day);
    }
    return new Series(List.of(name), 0, values, List.of());
  }

  private static ForecastPreparation model(List<Series> all, ReadingOptions.Combine combine) {
    ReadingOptions asked = new ReadingOptions(null, null, null, null, null, null);
    SeriesReading reading =
        new SeriesReading(
            asked,
            combine,
            ReadingOptions.Missing.UNKNOWN,
            false,
            List.of(),
            null,
            null,
            null,
            null);
    int cutoff = all.get(0).length() - TESTED;
    return new ForecastPreparation(
        new ForecastSource(
            "day",
            List.of(),
            NumericColumnFormat.DECIMAL_POINT,
            List.of("shop"),
            "sales",
            false,
            List.of(),
            reading,
            Map.of()),
        DAYS,
        HORIZON,
        cutoff,
        new ForecastPreparation.Scaling(0, 1, cutoff, List.of()),
        new NumberLabel(
            0, new NumberLabel.Levels(-8, 8, 0, 1), new NumberLabel.Targets(-8, 8, null, 0, 1)),
        all.stream().map(Series::stored).toList(),
        null);
  }

  private static List<Backtest> backtests(
      ForecastPreparation model, List<Series> all, Forecaster member) {
    return new Backtester(model, new ForecastEnsemble(model, Map.of("only", member)), () -> {})
        .run(all);
  }

  private static BacktestMetrics verdict(
      ReadingOptions.Combine combine, Forecaster member, Series... all) {
    ForecastPreparation model = model(List.of(all), combine);
    return new BacktestMetrics(model, backtests(model, List.of(all), member));
  }

  private static BacktestMetrics verdict(Series... all) {
    return verdict(ReadingOptions.Combine.SUM, LEVEL, all);
  }

  private static Estimate estimate(BacktestMetrics verdict) {
    return Objects.requireNonNull(verdict.estimate());
  }

  private static Series noisy(String name, int days, double level, double noise) {
    Random random = new Random(name.hashCode() * 7919L);
    return series(name, days, day -> level + noise * random.nextGaussian());
  }

  @Test
  void aBacktestKnowsTheSpecialDaysOfItsPastAndNoLaterOnes() {
    int days = (int) LocalDate.of(1972, 1, 20).toEpochDay();
    int second = (int) LocalDate.of(1971, 12, 25).toEpochDay();
    Series usual = noisy("a", days, 100, 5);
    Series always =
        series(
            "a",
            days,
            day ->
                MonthDay.from(LocalDate.ofEpochDay(day)).equals(MonthDay.of(12, 25))
                    ? 0
                    : usual.valueAt(day));
    Series firstTime = series("a", days, day -> day == second ? 0 : usual.valueAt(day));

    assertThat(forecastsOf(second, always)).isNotEmpty().allMatch(value -> value < 1);
    assertThat(forecastsOf(second, firstTime)).isNotEmpty().allMatch(value -> value > 90);
  }

  private static List<Double> forecastsOf(long day, Series series) {
    return verdict(series).backtests().stream()
        .filter(test -> test.origin() <= day && day < test.origin() + HORIZON)
        .map(test -> test.mean()[(int) (day - test.origin())])
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "20, 20", "30, 20"})
  void afterALongPauseTheRangeHasTheSizeOfTheValues(int open, double least) {
    Series usual = noisy("a", 900, 100, 5);
    Series shop = series("a", 900, day -> day < 500 || day >= 900 - open ? usual.valueAt(day) : 0);
    ConformalIntervals ranges =
        new ConformalIntervals(model(List.of(shop), ReadingOptions.Combine.SUM));

    double[] widths = ranges.halfWidths(shop, ranges.fitMargins(verdict(shop).backtests()));

    assertThat(widths[HORIZON - 1]).isBetween(least, 300.0);
    assertThat(ranges.mostlyPaused(verdict(shop).backtests())).isTrue();
    assertThat(
            new ConformalIntervals(model(List.of(usual), ReadingOptions.Combine.SUM))
                .mostlyPaused(verdict(usual).backtests()))
        .isFalse();
  }

  @Test
  void theVerdictIsPerDayAndNamesTheWorstSeries() {
    BacktestMetrics verdict = verdict(noisy("large", 300, 1000, 50), noisy("small", 300, 100, 20));

    List<SeriesScore> series = verdict.series(Map.of());

    assertThat(estimate(verdict).sentence())
        .containsPattern("per day and series \\([45].\\d % of the values\\) over the next 14 days");
    assertThat(series).extracting(SeriesScore::name).containsExactly("small", "large");
    assertThat(series.get(0).share()).isCloseTo(0.16, within(0.03));
    assertThat(series.get(1).error()).isCloseTo(40, within(8.0));
  }

  @Test
  void levelsAndNegativeValuesGetNoPercentage() {
    Series temperature = noisy("t", 300, 20, 2);

    assertThat(estimate(verdict(ReadingOptions.Combine.MEAN, LEVEL, temperature)).sentence())
        .contains("per day over");
    assertThat(estimate(verdict(noisy("profit", 300, 5, 5))).sentence()).contains("per day over");
  }

  @Test
  void aSteadyLeadOfATenthIsClearAlthoughTheIntervalIncludesTheBaseline() {
    Forecaster calmer =
        pasts ->
            new SeasonalNaive(7, HORIZON)
                .forecast(pasts).stream()
                    .map(repeated ->
                        Arrays.stream(repeated).map(value -> 0.8 * value + 20).toArray())
                    .toList();

    Estimate estimate =
        estimate(verdict(ReadingOptions.Combine.SUM, calmer, noisy("a", 200, 100, 10)));

    assertThat(estimate.high()).isGreaterThan(estimate.baseline());
    assertThat(estimate.beatsBaseline()).isTrue();
  }

  @Test
  void anEquallyGoodForecastIsNotAndGetsAdviceThatFits() {
    Forecaster weekBefore =
        pasts ->
            pasts.stream()
                .map(past ->
                    IntStream.range(0, HORIZON)
                        .mapToDouble(i -> past.valueAt(past.end() - 14 + i % 7))
                        .toArray())
                .toList();
    List<Series> shops =
        IntStream.range(0, 20).mapToObj(i -> noisy("s" + i, 200, 100, 10)).toList();
    List<BacktestMetrics> unclear =
        shops.stream()
            .map(series -> verdict(ReadingOptions.Combine.SUM, weekBefore, series))
            .filter(verdict -> !estimate(verdict).beatsBaseline())
            .toList();

    assertThat(unclear).hasSizeGreaterThanOrEqualTo(17);
    assertThat(advice(noisy("short", 200, 100, 10))).isEqualTo("FORECAST_SHORT_HISTORY");
    assertThat(advice(noisy("long", 800, 100, 10))).isEqualTo("FORECAST_WITHOUT_PLANS");
    Random random = new Random(1);
    assertThat(advice(series("seldom", 800, day -> random.nextInt(5) == 0 ? 1 : 0)))
        .isEqualTo("FORECAST_MOSTLY_CHANCE");
  }

  /** For a forecast that is its own baseline. */
  private static String advice(Series series) {
    BacktestMetrics verdict =
        verdict(ReadingOptions.Combine.SUM, new SeasonalNaive(7, HORIZON), series);
    List<Finding> findings =
        new ForecastFindings(verdict.model(), List.of(series), verdict).of(null);
    assertThat(findings).hasSize(2).allMatch(finding -> finding.remedy().command("run").isEmpty());
    return findings.get(1).code();
  }

  @Test
  void theRangeOfATotalHoldsAndIsFarNarrowerThanTheSumOfTheRanges() {
    List<Series> all =
        IntStream.range(0, 36).mapToObj(i -> noisy("s" + i, 200, 100 + i, 10)).toList();
    ForecastPreparation model = model(all, ReadingOptions.Combine.SUM);
    List<Backtest> measuring = backtests(model, all.subList(0, 18), LEVEL);
    List<Double> margins = new ConformalIntervals(model).fitMargins(measuring);
    double share = new HorizonTotals(model).fitWidthFraction(measuring, margins);
    HorizonTotals totals =
        new HorizonTotals(model.withBlend(new ForecastBlend(Map.of(), margins, share)));

    List<Boolean> held = new ArrayList<>();
    for (Backtest test : backtests(model, all.subList(18, 36), LEVEL)) {
      PredictedNumber total =
          totals
              .of(
                  test.past(),
                  new ConformalIntervals(model)
                      .predictionIntervals(test.mean(), test.past(), margins))
              .number();
      double actual = Arrays.stream(test.actual()).sum();
      held.add(total.low() <= actual && actual <= total.high());
    }

    assertThat(held.stream().filter(holds -> holds).count() / (double) held.size())
        .isBetween(0.85, 0.95);
    assertThat(share).isBetween(0.2, 0.45);
  }

  @Test
  void closedDaysAreZeroWithoutARange() {
    Series open = noisy("a", 301, 100, 10);
    Series past = series("a", 301, day -> day % 7 == 3 ? Double.NaN : open.valueAt(day));
    ConformalIntervals margins =
        new ConformalIntervals(model(List.of(past), ReadingOptions.Combine.SUM));

    List<PredictedNumber> steps =
        margins.predictionIntervals(
            LEVEL.forecast(List.of(past)).get(0), past, margins.defaultMargins());

    assertThat(IntStream.range(0, HORIZON).filter(i -> steps.get(i).high() == 0))
        .containsExactly(3, 10);
  }

  @Test
  void oneShockDoesNotBlowUpTheRangeButRepeatedOnesCount() {
    Series calm = noisy("a", 400, 100, 2);
    Series once = series("a", 400, day -> calm.valueAt(day) + (day >= 330 && day < 344 ? 200 : 0));
    Series twice =
        series("a", 400, day -> calm.valueAt(day) + (day == 295 || day == 365 ? 500 : 0));

    assertThat(shock(calm)).isEmpty();
    assertThat(shock(twice)).isEmpty();
    assertThat(firstWidth(once, shock(once).orElseThrow()))
        .isLessThan(2 * firstWidth(calm, new Shock(0, 0)));
    assertThat(firstWidth(once, new Shock(0, 0)))
        .isGreaterThan(5 * firstWidth(calm, new Shock(0, 0)));
  }

  /** A median, which a shock does not move. */
  private static final Forecaster MEDIAN =
      pasts ->
          pasts.stream()
              .map(past -> past.known().sorted().toArray()[past.length() / 2])
              .map(level -> IntStream.range(0, HORIZON).mapToDouble(ahead -> level).toArray())
              .toList();

  private static Optional<Shock> shock(Series series) {
    BacktestMetrics verdict = verdict(ReadingOptions.Combine.MEAN, MEDIAN, series);
    return Shock.among(
        new ConformalIntervals(verdict.model()).meanResidualByOrigin(verdict.backtests()));
  }

  private static double firstWidth(Series series, Shock shock) {
    BacktestMetrics verdict = verdict(ReadingOptions.Combine.MEAN, MEDIAN, series);
    ConformalIntervals margins = new ConformalIntervals(verdict.model());
    return margins
        .halfWidths(series, margins.fitMargins(shock.removedFrom(verdict.backtests())))[0];
  }

  @ParameterizedTest
  @CsvSource({"100, true", "112, false", "204, false"})
  void weeksOfAShortHistoryWarnOfChristmas(int weeks, boolean warned) {
    Series series = noisy("a", weeks, 100, 5);
    ForecastPreparation days =
        model(List.of(noisy("a", weeks + TESTED, 100, 5)), ReadingOptions.Combine.SUM);
    ForecastPreparation model =
        new ForecastPreparation(
            days.source(),
            TimeStep.of(TimeStep.Unit.DAY, 7, 4, 1),
            HORIZON,
            weeks,
            days.scaling(),
            days.numberLabel(),
            days.history(),
            null);

    List<Finding> findings =
        new ForecastFindings(model, List.of(series), new BacktestMetrics(model, List.of()))
            .of(null);

    assertThat(findings)
        .extracting(Finding::code)
        .hasSize(warned ? 1 : 0)
        .allMatch("FORECAST_CHRISTMAS_WEEK"::equals);
  }
}
