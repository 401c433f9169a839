package io.trainyard.data.extension.forecast.reshape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.data.extension.forecast.ForecastFixture;
import io.trainyard.data.extension.forecast.NewerHistory;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.time.Month;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TableFormsTest extends ForecastFixture {
  private static final List<String> MONTHS =
      List.of(
          "Januar",
          "Februar",
          "März",
          "April",
          "Mai",
          "Juni",
          "Juli",
          "August",
          "September",
          "Oktober",
          "November",
          "Dezember");

  private static String cells(String delimiter, int count, IntFunction<Object> cell) {
    return IntStream.range(0, count)
        .mapToObj(i -> delimiter + cell.apply(i))
        .collect(Collectors.joining());
  }

  private static String weeks(String name, String format) {
    return lines(
        name + ",orders", 60, i -> format.formatted(2023 + i / 52, 1 + i % 52) + "," + i * i);
  }

  private static String products() {
    return lines(
        "date,apples,pears,Total",
        40,
        i -> MONDAY.plusDays(i) + "," + i * i + "," + (7 + i % 9) + "," + 3 * i);
  }

  private static String hours(IntFunction<Object> hour) {
    return lines(
        "date,hour,load",
        96,
        i -> MONDAY.plusDays(i / 24) + "," + hour.apply(i % 24) + "," + i * i);
  }

  private Series newer(ForecastPreparation model, String table) throws IOException {
    return NewerHistory.read(model, file(table), folder, DateOrder.AS_TRAINED).series().get(0);
  }

  private static List<String> codes(ParsedDataset dataset) {
    return dataset.arrangement().warnings().stream().map(DataWarning::code).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"%d-W%02d", "%d%02d", "%d-%02d", "KW %2$02d/%1$d", "%2$02d/%1$d"})
  void weeksAreDatedByTheirMondaysAlsoInNewerRows(String format) throws IOException {
    ParsedDataset dataset = read(weeks("when", format), "horizon=8");

    assertThat(first(model(dataset)).known().count())
        .isEqualTo(first(model(dataset)).length())
        .isEqualTo(60);
    assertThat(next(model(dataset))).isEqualTo("2024-02-26");
    assertThat(codes(dataset)).contains("FORECAST_PERIODS");
    assertThat(
            newer(model(dataset), "when,orders\n" + format.formatted(2024, 9) + ",3600\n").values())
        .hasSize(61)
        .endsWith(3600);
  }

  @Test
  void countersAndMonthsAreNoWeeks() throws IOException {
    String counter = lines("step,n", 90, i -> (200001 + i) + "," + i * i);
    String months = lines("month,n", 36, i -> (202301 + i / 12 * 100 + i % 12) + "," + i * i);

    assertThat(model(counter, "horizon=2", "timeColumn=step").step().word()).isEqualTo("step");
    assertThat(model(months, "horizon=2").step().word()).isEqualTo("month");
    assertThat(
            model(
                    weeks("week", "%d%02d"),
                    "horizon=2",
                    "timeColumn=week",
                    "columnUses={\"week\":\"NUMBER\"}")
                .step()
                .word())
        .isEqualTo("step");
  }

  @Test
  void aTimeThatIsNotUnderstoodIsQuoted() {
    for (String option : List.of("timeColumn=when", "label=orders")) {
      assertThatThrownBy(() -> read(weeks("when", "P%2$02d of %1$d"), "horizon=2", option))
          .hasMessageContaining("when has cells such as \"P01 of 2023\"");
    }
  }

  @Test
  void ofYearsQuartersAndMonthsBelowEachOtherTheMonthsCount() throws IOException {
    String table =
        "\"Title\",\"Rate\"\n\"CDID\",\"MGSX\"\n\"Unit\",\"%\"\n\"Release date\",\"16-12-2025\"\n\"Important notes\","
            + lines("", 4, i -> (2020 + i) + ",99")
            + cells("", 16, i -> (2020 + i / 4) + " Q" + (1 + i % 4) + ",88\n")
            + cells(
                "",
                48,
                i ->
                    (2020 + i / 12)
                        + " "
                        + Month.of(1 + i % 12).name().substring(0, 3)
                        + ","
                        + i
                        + ".5\n");

    assertThat(first(model(table, "horizon=3")).values()).hasSize(48).startsWith(0.5f, 1.5f);
  }

  @Test
  void aYearAndAMonthNeedNoNamesAndTheYearOnlyItsFirstRow() throws IOException {
    String table =
        lines(
            ";;Index",
            36,
            i -> (i % 12 == 0 ? 2020 + i / 12 : "") + ";" + MONTHS.get(i % 12) + ";" + i + ",5");

    ForecastPreparation model = model(table, "horizon=3");

    assertThat(first(model).values()).hasSize(36).endsWith(35.5f);
    assertThat(next(model)).isEqualTo("2023-01-01");
  }

  @ParameterizedTest
  @CsvSource({
    "%d, 0, 00",
    "%d, 1, 01",
    "%02d:00, 0, 00",
    "%d:00:00, 0, 00",
    "%02d:00-%<02d:59, 0, 00"
  })
  void aDateAndAnHourAreOneTime(String format, int firstHour, String next) throws IOException {
    ForecastPreparation model =
        model(hours(hour -> format.formatted(hour + firstHour)), "horizon=24");

    assertThat(model.history()).hasSize(1);
    assertThat(next(model)).isEqualTo("2024-01-05 " + next + ":00:00");
    assertThat(
            newer(model, "date,hour,load\n2024-01-05," + format.formatted(firstHour) + ",7\n")
                .values())
        .hasSize(97)
        .endsWith(7);
  }

  @Test
  void hoursCanStaySeriesAndThoseOfReceiptsAreNotJoined() throws IOException {
    Random random = new Random(3);
    String receipts =
        lines(
            "date,hour,amount",
            300,
            i -> MONDAY.plusDays(i / 20) + "," + (8 + random.nextInt(10)) + "," + i % 17);
    String twenty =
        lines("date,hour,load", 240, i -> MONDAY.plusDays(i / 12) + "," + i % 12 + "," + i * i);

    ForecastPreparation apart = model(twenty, "horizon=2", "idColumn=hour");

    assertThat(apart.history()).hasSize(12);
    assertThat(newer(apart, "date,hour,load\n2024-01-21,0,7\n").values()).hasSize(21);
    assertThat(model(receipts, "horizon=2", "label=amount").step().word()).isEqualTo("day");
  }

  @Test
  void aColumnForEachProductGivesASeriesEachUnlessOneIsChosen() throws IOException {
    ParsedDataset dataset = read(products(), "horizon=7");

    assertThat(model(dataset).history())
        .extracting(series -> series.id().get(0))
        .containsExactly("apples", "pears");
    assertThat(codes(dataset)).contains("FORECAST_SERIES_ACROSS");
    assertThat(newer(model(dataset), "date,apples,pears\n2024-02-10,1,0\n").values())
        .hasSize(41)
        .endsWith(1);
    ParsedDataset one = read(products(), "horizon=7", "label=pears");
    assertThat(model(one).history()).hasSize(1);
    assertThat(codes(one)).contains("FORECAST_ONE_OF_SERIES");
  }

  @Test
  void columnsThatMeasureDifferentThingsAreAllForecastOnlyOnRequest() throws IOException {
    String table = products().replace("apples,pears", "sales,price");

    assertThatThrownBy(() -> read(table, "horizon=7")).hasMessageContaining("--label all");
    assertThat(model(table, "horizon=7", "label=all").history()).hasSize(2);
    assertThat(model(table.replace("sales,price", "sales_n,sales_s"), "horizon=7").history())
        .hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"%tY-%<tm", "%tYM%<tm", "%tb-%<ty", "01.%tm.%<tY", "%tY%<tm"})
  void aColumnForEachMonthGivesASeriesForEachRow(String format) throws IOException {
    IntFunction<Object> month = i -> String.format(Locale.US, format, MONDAY.plusMonths(i));
    String table =
        lines(
            "product" + cells(",", 24, month) + ",Total",
            5,
            row -> "Item " + row + cells(",", 24, i -> 10 * row + i * i) + ",999");

    ForecastPreparation model = model(table, "horizon=6");

    assertThat(model.history()).hasSize(5);
    assertThat(model.source().inputs()).isEmpty();
    assertThat(next(model)).isEqualTo("2026-01-01");
    assertThat(newer(model, "product," + month.apply(24) + "\nItem 0,576\nItem 1,586\n").values())
        .hasSize(25)
        .endsWith(576);
  }

  @Test
  void monthsAcrossThatAreRefusedAsRowsAreForecastUnasked() throws IOException {
    String names = "product" + cells(",", 24, i -> YearMonth.from(MONDAY).plusMonths(i));
    String table = lines(names, 40, row -> "Item " + row + cells(",", 24, i -> 10 * row + i * i));

    assertThat(model(table).history()).hasSize(40);
  }

  @Test
  void eurostatsFlagsAndColonsAreUnderstood() throws IOException {
    String table =
        lines(
            "freq,unit,geo\\TIME_PERIOD"
                + cells("\t", 24, i -> YearMonth.from(MONDAY).plusMonths(i) + " "),
            3,
            row ->
                "M,PC,C"
                    + row
                    + cells("\t", 24, i -> i == 0 ? ": " : i + (i > 20 ? ".5 p" : ".5 ")));

    ForecastPreparation model = model(table, "horizon=3", "label=rate");

    assertThat(model.source().label()).isEqualTo("rate");
    assertThat(first(model).values()).hasSize(23).endsWith(23.5f);
  }

  @Test
  void yearsDownAndMonthsAcrossOrTheOtherWayRoundAreOneSeries() throws IOException {
    String down =
        lines(
            "Jahr" + cells(";", 12, MONTHS::get),
            4,
            year -> (2020 + year) + cells(";", 12, i -> year == 3 && i > 5 ? "" : 12 * year + i));
    String across =
        lines(
            "Monat" + cells(";", 4, i -> 2020 + i),
            12,
            i -> MONTHS.get(i) + cells(";", 4, year -> year == 3 && i > 5 ? "" : 12 * year + i));

    for (String table : List.of(down, across)) {
      ForecastPreparation model = model(table, "horizon=6");
      assertThat(model.history()).hasSize(1);
      assertThat(first(model).known().toArray()).hasSize(42).isSorted();
      assertThat(next(model)).isEqualTo("2023-07-01");
    }
  }

  @Test
  void aFewCodesBesideYearsAreNoPartsOfThem() throws IOException {
    String stores =
        lines("year,store,n", 60, i -> (1990 + i / 2) + ",S" + (1 + i % 2) + "," + i * i);
    String money = lines("year,M1,M2,M3", 30, i -> (1990 + i) + cells(",", 3, k -> k + i * i));

    assertThat(model(stores, "horizon=2").history()).hasSize(2);
    assertThat(model(money, "horizon=2").history()).hasSize(3);
  }

  @Test
  void numbersOfProductsAboveDatedRowsAreNoYears() throws IOException {
    String table =
        lines("date,2001,2002,2003", 40, i -> MONDAY.plusDays(i) + cells(",", 3, k -> k + i * i));

    assertThat(model(table, "horizon=7").history()).hasSize(3);
    assertThat(next(model(table, "horizon=7"))).isEqualTo("2024-02-10");
  }

  @Test
  void withoutAHorizonTheRowsStayRowsAndTheHintLeadsToTheForecast() throws IOException {
    for (String table : List.of(products().replace("apples", "load"), hours(hour -> hour))) {
      try (ParsedDataset rows = read(table, "label=load")) {
        DataWarning hint = rows.arrangement().warnings().get(0);
        String[] proposed =
            hint.options().entrySet().stream().map(Object::toString).toArray(String[]::new);
        assertThat(rows.kind()).startsWith("tabular");
        assertThat(model(table, proposed).step().word()).isEqualTo(hint.values().get(2));
      }
    }
  }

  private static String history() {
    return lines(
        "store,date,sales,customers,promo",
        80,
        i ->
            "s"
                + i % 2
                + ","
                + "%td/%<tm/%<tY".formatted(MONDAY.plusDays(i / 2))
                + ","
                + i * i
                + ","
                + (50 + i % 13)
                + ","
                + i / 6 % 2);
  }

  private static String plan() {
    return lines(
        "Id;Date;Store;Promo",
        8,
        i -> i + ";" + MONDAY.plusDays(40 + i / 2) + ";s" + i % 2 + ";" + i / 2 % 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"horizon=4", "delimiter=,"})
  void aPlanGivesTheInputsThatAreKnownInAdvance(String option) throws IOException {
    ParsedDataset dataset = read(history(), Optional.of(file(plan())), "label=sales", option);

    Series series = first(model(dataset));
    assertThat(model(dataset).source().inputColumns(true)).containsExactly("promo");
    assertThat(series.length()).isEqualTo(40);
    assertThat(series.inputAt(1, series.end())).isEqualTo(0);
    assertThat(series.inputAt(1, series.end() + 1)).isEqualTo(1);
    assertThat(codes(dataset)).contains("FORECAST_PLAN");
  }

  @Test
  void aPlanThatDoesNotFitIsNamed() throws IOException {
    assertThatThrownBy(() -> withPlan(plan().replace("Store", "Shop")))
        .hasMessageContaining("lacks the column store");
    assertThatThrownBy(() -> withPlan(history())).hasMessageContaining("can only be a plan");
    assertThat(codes(withPlan(plan().replace("Promo", "Offer")))).contains("FORECAST_PLAN_UNUSED");
    assertThatThrownBy(() -> read(history(), Optional.of(file(plan())), "combine=count"))
        .hasMessageContaining("takes no plan");
    ForecastPreparation unplanned = model(history(), "horizon=4", "label=sales");
    assertThatThrownBy(() -> newer(unplanned, plan()))
        .hasMessageContainingAll("lacks the column sales", "values of promo", "--plan");
  }

  private ParsedDataset withPlan(String plan) throws IOException {
    return read(history(), Optional.of(file(plan)), "horizon=4", "label=sales");
  }
}
