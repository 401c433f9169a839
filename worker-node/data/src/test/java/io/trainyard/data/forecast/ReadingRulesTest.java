package io.trainyard.data.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.ReadingOptions.Combine;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.SeriesPreview;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.internal.text.ReadingSentence;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each guess about how rows become series, with tables for which it must not be made. */
class ReadingRulesTest extends ForecastFixture {
  private final Random random = new Random(1);

  private static String rows(String header, int count, IntPredicate has, IntFunction<Object> line) {
    return IntStream.range(0, count)
        .filter(has)
        .mapToObj(i -> line.apply(i) + "\n")
        .collect(Collectors.joining("", header + "\n", ""));
  }

  /** Twenty a day from 8 to 18 h, but not on Sundays. */
  private String receipts(String columns, int from, int to, IntFunction<Object> cells) {
    return rows(
        "time," + columns,
        to,
        i -> i >= from && i / 20 % 7 != 6,
        i -> {
          LocalDateTime time = MONDAY.plusDays(i / 20).atTime(8, 0);
          return time.plusMinutes(i % 20 * 30 + random.nextInt(30)) + "," + cells.apply(i);
        });
  }

  private String receipts(String column, int days) {
    return receipts(column, 0, 20 * days, i -> 2 + i % 2 * 4);
  }

  private String daily(String column, int days, IntPredicate has, IntFunction<Object> value) {
    return rows("date," + column, days, has, i -> MONDAY.plusDays(i) + "," + value.apply(i));
  }

  private String months(String column, IntToDoubleFunction factor) {
    return lines(
        "month," + column,
        60,
        i ->
            YearMonth.of(2020, 1).plusMonths(i)
                + ","
                + Math.round((1000 + random.nextInt(60)) * factor.applyAsDouble(i)));
  }

  private static SeriesReading reading(ForecastPreparation model) {
    return Objects.requireNonNull(model.source().reading());
  }

  private static SeriesPreview preview(ForecastPreparation model) {
    return Objects.requireNonNull(SeriesPreviews.of(model));
  }

  private NewerHistory newer(ForecastPreparation model, String table) throws IOException {
    byte[] stored = Json.bytes(model);
    return NewerHistory.read(Json.read(stored, ForecastPreparation.class), file(table), folder);
  }

  @ParameterizedTest
  @CsvSource({
    "total_price, SUM, 80",
    "TotalPrice, SUM, 80",
    "Gesamtpreis, SUM, 80",
    "registrations, SUM, 80",
    "attempts, SUM, 80",
    "units sold, SUM, 80",
    "unit_price, MEAN, 4",
    "Stückpreis, MEAN, 4",
    "avg_sales, MEAN, 4",
    "tempC, MEAN, 4",
    "UNRATE, MEAN, 4",
    "load%, MEAN, 4",
    "stock, LAST, 6",
    "Lagerbestand, LAST, 6",
    "stock_level, LAST, 6",
    "stock_price, MEAN, 4"
  })
  void wholeWordsDecideHowRowsAreCombined(String name, Combine combine, float day)
      throws IOException {
    ForecastPreparation model = model(receipts(name, 24), "horizon=1");

    assertThat(reading(model).combine()).isEqualTo(combine);
    assertThat(first(model).values()).startsWith(day).endsWith(day);
  }

  @Test
  void readingsThatHardlyChangeAreAveragedUnlessTheUserAddsThemUp() throws IOException {
    String table = receipts("co2", 0, 480, i -> 400 + i % 2);
    ParsedDataset dataset = read(table, "horizon=1");

    assertThat(first(model(dataset)).values()).startsWith(400.5f);
    assertThat(dataset.arrangement().warnings())
        .extracting(DataWarning::options)
        .contains(Map.of("combine", "sum"));
    assertThat(first(model(table, "combine=sum")).values()).startsWith(8010);
  }

  @ParameterizedTest
  @CsvSource({"receipt, 1, horizon=1", "x, 1, horizon=1", "order_id, 7, label=order_id"})
  void aCounterIsNoLabelSoTheRowsAreCounted(String name, int rise, String option)
      throws IOException {
    String columns = name + ",product";
    ForecastPreparation model =
        model(receipts(columns, 0, 480, i -> 1000 + rise * i + ",p" + i % 3), option, "every=day");

    assertThat(preview(model).sentence()).startsWith("The number of rows for each day");
    assertThat(newer(model, receipts(columns, 480, 520, i -> i + ",p0")).series().get(0).values())
        .hasSize(26)
        .endsWith(20, 20, 20);
  }

  @Test
  void theNumberOfAReceiptIsNeitherLabelNorInput() throws IOException {
    String table = receipts("receipt,total", 0, 480, i -> 1000 + i + "," + i % 9);
    ForecastSource source = model(table, "horizon=1").source();

    assertThat(source.label()).isEqualTo("total");
    assertThat(source.inputs()).isEmpty();
  }

  @Test
  void aNumberThatRisesByOneEachDayIsNoCounter() throws IOException {
    assertThat(model(daily("x", 30, i -> true, i -> i)).source().label()).isEqualTo("x");
  }

  @Test
  void receiptsOfNearlyEachMinuteAreGatheredByDay() throws IOException {
    String table =
        lines(
            "time,amount",
            22 * 150,
            i -> MONDAY.plusDays(i / 150).atTime(12, random.nextInt(60)) + ",2");

    assertThat(first(model(table)).values()).hasSize(22).containsOnly(300);
  }

  @Test
  void thePreviewSaysWhatWasMadeInBothLanguages() throws IOException {
    SeriesPreview preview = preview(model(receipts("total_price", 27), "horizon=1"));

    assertThat(preview.sentence())
        .isEqualTo("The sum of total_price for each day; Sundays are closed.");
    assertThat(ReadingSentence.of(preview.clauses(), Sentences.forWindow(Locale.GERMAN)))
        .isEqualTo("Die Summe von total_price für jeden Tag; sonntags ist geschlossen.");
    assertThat(preview.chosen())
        .isEqualTo(
            new ReadingOptions(ReadingOptions.Every.DAY, Combine.SUM, Missing.ZERO, null, null));
    assertThat(preview.samples().get(0).values().subList(5, 8)).containsExactly(80.0, 0.0, 80.0);
  }

  @ParameterizedTest
  @CsvSource({"9, 17, 09:00 to 17:00", "20, 2, 20:00 to 02:00"})
  void hoursThatNeverHaveARowAreClosed(int from, int to, String open) throws IOException {
    String table =
        rows(
            "time,calls",
            24 * 22,
            i -> Math.floorMod(i - from, 24) <= Math.floorMod(to - from, 24),
            i -> MONDAY.atStartOfDay().plusHours(i) + "," + (20 + random.nextInt(20)));

    assertThat(preview(model(table)).sentence()).endsWith("from " + open + " are open.");
  }

  @Test
  void oneStoreCanCloseOnSundaysAndOpenOnAFewOfThem() throws IOException {
    String table =
        rows(
            "date,store,sales",
            400,
            i -> i < 200 || i % 200 % 7 != 6 || i == 255,
            i -> MONDAY.plusDays(i % 200) + ",s" + i / 200 + "," + (90 + random.nextInt(30)));
    ForecastPreparation model = model(table, "horizon=7");
    long sunday = first(model).first() + 209;

    assertThat(model.history())
        .extracting(one -> ClosedTimes.of(Series.of(one), model).test(sunday))
        .containsExactly(false, true);
  }

  @Test
  void newerRowsCanOpenAClosedDay() throws IOException {
    ForecastPreparation model = model(daily("sales", 60, i -> i % 7 != 6, i -> 100 + i));
    Series opened = newer(model, daily("sales", 75, i -> i >= 60, i -> 100)).series().get(0);
    long sunday = opened.first() + 76;

    assertThat(ClosedTimes.of(first(model), model).test(sunday)).isTrue();
    assertThat(ClosedTimes.of(opened, model).test(sunday)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"temperature, seed=0", "sales, missing=unknown"})
  void aDayWithoutMeasurementsIsNotClosed(String name, String option) throws IOException {
    ForecastPreparation model = model(daily(name, 60, i -> i % 7 != 6, i -> 1 + i % 9), option);

    assertThat(preview(model).sentence()).isEqualTo("The value of " + name + " for each day.");
  }

  @Test
  void sharePricesSkipWeekendsAndHolidays() throws IOException {
    ForecastPreparation model =
        model(daily("ACME", 96, i -> i % 7 < 5 && i != 14, i -> 50 + i / 10.0));

    assertThat(preview(model).sentence()).isEqualTo("The value of ACME for each working day.");
    assertThat(first(model).values()[10]).isNaN();
  }

  @ParameterizedTest
  @CsvSource({
    "units, 1, 1, ZERO", "revenue, 2.5, 7.5, ZERO", "units, 0, 1, UNKNOWN",
    "units, 50, 1, UNKNOWN", "ozone, 1.5, 1.1, UNKNOWN", "stock, 1, 1, UNKNOWN"
  })
  void missingTimesAreZeroIfTheValuesComeNearIt(
      String name, double least, double each, Missing missing) throws IOException {
    String table =
        daily(name, 150, i -> random.nextBoolean(), i -> least + each * random.nextInt(7));

    assertThat(reading(model(table, "horizon=1")).missing()).isEqualTo(missing);
  }

  @Test
  void manySlowProductsAreToldApartAndGoOnToTheEndOfTheTable() throws IOException {
    String table =
        rows(
            "date,sku,units",
            60 * 40,
            i -> random.nextInt(5) == 0,
            i -> MONDAY.plusDays(i / 40) + ",p" + i % 40 + "," + (1 + random.nextInt(3)));
    ForecastPreparation model = model(table, "horizon=1");

    assertThat(newer(model, "").series())
        .hasSize(40)
        .allMatch(one -> model.step().text(one.end()).equals("2024-03-01"))
        .allMatch(one -> one.known().count() == one.length());
  }

  @Test
  void aLastMonthThatBreaksOffIsLeftOutUnlessItIsKept() throws IOException {
    String table = months("revenue", i -> i == 59 ? 0.4 : 1);
    ParsedDataset dataset = read(table);

    assertThat(next(model(dataset))).isEqualTo("2024-12-01");
    assertThat(dataset.warnings()).contains(ImportNote.FORECAST_UNFINISHED.sentence("2024-12-01"));
    assertThat(next(model(table, "keepPartial=true"))).isEqualTo("2025-01-01");
    assertThat(next(model(months("revenue", i -> 1), "keepPartial=false"))).isEqualTo("2024-12-01");
    assertThat(newer(model(dataset), "month,revenue\n2024-12,1020\n2025-01,90\n").series())
        .allMatch(one -> one.length() == 60 && one.valueAt(one.end() - 1) == 1020);
  }

  @Test
  void realCollapsesStay() throws IOException {
    String oneOfTwo =
        lines(
            "month,store,revenue",
            120,
            i ->
                "%s,s%d,%d"
                    .formatted(
                        YearMonth.of(2020, 1).plusMonths(i / 2),
                        i % 2,
                        i == 119 ? 10 : 1000 + random.nextInt(60)));
    for (String table :
        List.of(
            months("price", i -> i == 59 ? 0.4 : 1),
            months("revenue", i -> i == 59 ? 0.2 : i == 58 ? 0.6 : 1),
            months("revenue", i -> i % 12 == 11 ? 0.4 : 1),
            oneOfTwo)) {
      assertThat(next(model(table, "horizon=1"))).isEqualTo("2025-01-01");
    }
  }

  @Test
  void theTimesOfTheRowsTellWhetherAMonthIsOver() throws IOException {
    String collapse = daily("sales", 366, i -> i > 9, i -> i < 335 ? 10 : 1);
    ForecastPreparation running = model(daily("sales", 360, i -> true, i -> 10), "every=month");

    assertThat(first(model(collapse, "every=month")).values()).startsWith(290).endsWith(300, 31);
    assertThat(next(running)).isEqualTo("2024-12-01");
    assertThat(newer(running, daily("sales", 369, i -> i >= 335, i -> 2)).series().get(0).values())
        .endsWith(300, 62);
  }

  @ParameterizedTest
  @CsvSource({"480, 2024-01-25", "470, 2024-01-24"})
  void aDayOfReceiptsThatEndsAtNoonIsLeftOut(int rows, String next) throws IOException {
    assertThat(next(model(receipts("amount", 0, rows, i -> 2)))).isEqualTo(next);
  }

  @ParameterizedTest
  @CsvSource({"week, 7, 2026-01-05", "month, 31, 2026-01-01", "quarter, 91, 2026-01-01"})
  void aLongerStepGathersWholePeriods(String every, float sum, String next) throws IOException {
    ForecastPreparation model = model(daily("sales", 736, i -> true, i -> 1), "every=" + every);

    assertThat(first(model).values()).startsWith(sum);
    assertThat(next(model)).isEqualTo(next);
  }

  @Test
  void aReceiptBelongsToTheHourThatHasBegun() throws IOException {
    assertThat(first(model(receipts("amount", 15), "every=hour")).values()).startsWith(8, 8, 8);
  }

  @Test
  void aStepThatTheTimesDoNotHaveIsRefused() {
    assertThatThrownBy(() -> read(days(40), "every=hour")).hasMessageContaining("too coarse");
    assertThatThrownBy(() -> read(months("sales", i -> 1), "every=week"))
        .hasMessageContaining("too coarse");
    assertThatThrownBy(() -> read(days(40), "every=year")).hasMessageContaining("month or quarter");
  }

  @ParameterizedTest
  @ValueSource(strings = {"zero", "unknown"})
  void aSeriesThatEndedLongAgoIsNamedAndNotForecast(String missing) throws IOException {
    String table =
        rows(
            "date,store,sales",
            450,
            i -> i % 150 < List.of(150, 148, 80).get(i / 150),
            i -> MONDAY.plusDays(i % 150) + ",s" + i / 150 + "," + (90 + random.nextInt(30)));
    ParsedDataset dataset = read(table, "missing=" + missing);
    NewerHistory own = newer(model(dataset), "");

    assertThat(own.series()).extracting(one -> one.id().get(0)).containsExactly("s0", "s1");
    assertThat(own.notes()).containsExactly(ImportNote.FORECAST_ENDED.sentence("s2"));
    assertThat(dataset.warnings()).containsAll(own.notes());
  }

  @Test
  void seriesWithPeriodsOfTheirOwnAreAllForecast() throws IOException {
    String table =
        lines(
            "date,series,value",
            8 * 300,
            i -> MONDAY.plusDays(i / 300 * 20 + i % 300) + ",s" + i / 300 + "," + i * i % 97);

    assertThat(newer(model(table, "horizon=7"), "").series()).hasSize(8);
  }

  @Test
  void aModelWithoutAStoredReadingKeepsItsZerosOnSundays() throws IOException {
    ForecastPreparation now = model(receipts("amount", 27), "horizon=1");
    ForecastSource source = now.source();
    ForecastPreparation released =
        new ForecastPreparation(
            new ForecastSource(
                "time", List.of(), source.timeFormat(), List.of(), "amount", true, List.of()),
            now.step(),
            now.horizon(),
            now.cutoff(),
            now.scaling(),
            now.numberLabel(),
            now.history(),
            null);
    String table = receipts("amount", 28 * 20, 35 * 20 + 5, i -> 1);

    assertThat(newer(released, table).series().get(0).values()).endsWith(20, 0, 5);
    assertThat(newer(now, table).series().get(0).values()).endsWith(20, Float.NaN);
  }

  @Test
  void theOptionsArePartOfWhatIdentifiesADataset() {
    Map<String, String> fields =
        Map.of(
            "every",
            "week",
            "combine",
            "last",
            "missing",
            "zero",
            "holidays",
            "DE",
            "keepPartial",
            "true");

    assertThat(UploadOptions.of(fields).fields()).isEqualTo(fields);
    assertThat(UploadOptions.of(Map.of())).isEqualTo(UploadOptions.NONE);
  }
}
