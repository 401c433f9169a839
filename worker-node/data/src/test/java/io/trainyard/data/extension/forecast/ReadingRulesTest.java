package io.trainyard.data.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.ReadingOptions.Combine;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.SeriesPreview;
import io.trainyard.contract.internal.text.ReadingSentence;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each guess about how rows become series, with tables for which it must not be made. */
class ReadingRulesTest extends ReadingFixture {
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
    "airtemp, MEAN, 4",
    "humid, MEAN, 4",
    "corporate_sales, SUM, 80",
    "full_price_sales, SUM, 80",
    "sales_price, MEAN, 4",
    "UNRATE, MEAN, 4",
    "load%, MEAN, 4",
    "stock, LAST, 6",
    "total_balance, LAST, 6",
    "BalanceAmount, LAST, 6",
    "Gesamtbestand, LAST, 6",
    "running total, LAST, 6",
    "cumulative_sales, LAST, 6",
    "stock_sold, SUM, 80",
    "balance change, SUM, 80",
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
  void theStocksOfSeveralItemsAtOneTimeAreAddedUp() throws IOException {
    String table = lines("date,stock", 60, i -> MONDAY.plusDays(i / 2) + "," + (10 + i % 2));

    assertThat(first(model(table, "horizon=1")).values()).containsOnly(21);
    assertThat(first(model(table, "combine=last")).values()).containsOnly(11);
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

  @ParameterizedTest
  @CsvSource({"10, 0", "1, 1"})
  void receiptsThatShareASecondByChanceAreOneSeries(int each, int ids) throws IOException {
    String table =
        rows(
            "time,till,amount",
            400,
            i -> i % 2 == 0 || i / 2 % each == 0,
            i -> MONDAY.atTime(8, 0, 7).plusSeconds(i / 2 * 9001L) + ",t" + i % 2 + ",2.5");

    assertThat(model(table, "horizon=1").source().idColumns()).hasSize(ids);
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
            new ReadingOptions(
                ReadingOptions.Every.DAY, Combine.SUM, Missing.ZERO, null, null, null));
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
        .extracting(series -> ClosedTimes.of(Series.of(series), model).test(sunday))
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

    assertThat(preview(model).sentence()).isEqualTo("One value for each day.");
  }

  @Test
  void sharePricesSkipWeekendsAndHolidays() throws IOException {
    ForecastPreparation model =
        model(daily("ACME", 96, i -> i % 7 < 5 && i != 14, i -> 50 + i / 10.0));

    assertThat(preview(model).sentence()).isEqualTo("One value for each working day.");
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
        .allMatch(series -> model.step().text(series.end()).equals("2024-03-01"))
        .allMatch(series -> series.known().count() == series.length());
  }

  @Test
  void aConstantColumnIsNoSecondSeries() throws IOException {
    String table =
        lines(
            "date,station,passengers",
            60,
            i -> MONDAY.plusDays(i) + ",1042," + (300 + i * 37 % 101));

    assertThat(model(table, "horizon=1").source().label()).isEqualTo("passengers");
  }

  @Test
  void seasonsAreNoWeeks() throws IOException {
    String table =
        lines(
            "year,season,fans",
            25,
            i -> "%d,%d-%02d,%d".formatted(2000 + i, 2000 + i, i + 1, 300 + i * 37 % 101));

    assertThat(model(table, "label=fans", "horizon=1").source().timeColumn()).isEqualTo("year");
  }

  @Test
  void aNumberOfVisitorsOfEachStoreIsNoCounter() throws IOException {
    String table =
        lines(
            "date,store,visitor_no",
            120,
            i -> MONDAY.plusDays(i / 2) + ",s" + i % 2 + "," + (300 + i * 37 % 101));

    assertThat(model(table, "horizon=1").source().label()).isEqualTo("visitor_no");
  }

  @Test
  void theFallOfALevelIsNoUnfinishedMonth() throws IOException {
    String table =
        lines(
            "month,brent",
            72,
            i -> MONDAY.withDayOfMonth(1).plusMonths(i) + "," + (i == 71 ? 47 : 65 + i % 3 / 4.0));

    assertThat(first(model(table, "horizon=1")).values()).endsWith(47);
  }

  @Test
  void theNumberOfAColumnMeansThatOfTheFile() throws IOException {
    String table =
        lines(
            "date,hour,store,region,sales",
            480,
            i -> MONDAY.plusDays(i / 48) + "," + i / 2 % 24 + ",s" + i % 2 + ",x," + i * 37 % 101);

    assertThat(model(table, "label=5", "idColumn=3", "horizon=1").source().idColumns())
        .containsExactly("store");
  }

  @Test
  void sumsOfFourOrFiveWeeksGetAWarning() throws IOException {
    String weeks = lines("date,sales", 150, i -> MONDAY.plusWeeks(i) + "," + (100 + i % 3));
    String days = lines("date,sales", 800, i -> MONDAY.plusDays(i) + "," + (100 + i % 3));

    assertThat(read(weeks, "every=month").arrangement().warnings())
        .extracting(DataWarning::code)
        .contains("FORECAST_UNEVEN");
    assertThat(read(days, "every=month").arrangement().warnings())
        .extracting(DataWarning::code)
        .doesNotContain("FORECAST_UNEVEN");
  }

  @Test
  void aKnownColumnClosesTheTimesAtWhichNothingWasEverSold() throws IOException {
    IntFunction<Object> row =
        i ->
            MONDAY.plusDays(i)
                + ","
                + (i % 9 == 0 ? 0 : 1)
                + ","
                + i % 2
                + ","
                + (i >= 120 ? "" : i % 9 == 0 ? 0 : 100 + i % 5);
    ForecastPreparation model =
        model(lines("date,open,promo,sales", 130, row), "label=sales", "horizon=10");

    assertThat(
            LongStream.range(120, 130)
                .filter(
                    day -> ClosedTimes.of(first(model), model).test(first(model).first() + day)))
        .containsExactly(126L);
  }

  @Test
  void theSentenceTellsOfAStoreThatClosesAlone() throws IOException {
    String table =
        lines(
            "date,store,sales",
            280,
            i -> i % 14 == 12 ? "" : MONDAY.plusDays(i / 2) + ",s" + i % 2 + "," + (100 + i % 5));

    assertThat(preview(model(table, "horizon=7")).sentence())
        .endsWith("some series have closed times of their own.");
  }
}
