package io.trainyard.data.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ImportNote;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The series depend on the rows, not on how files present them. */
class ReversedAndCutTablesTest extends ReadingFixture {
  private static final int SEEDS = 2;

  /** Two accounts with one to four bookings a day, each with the balance after it. */
  private static List<String> bookings(Random random, int days, boolean clock) {
    List<String> rows = new ArrayList<>();
    int[] balances = {50_000, 70_000};
    for (int day = 0; day < days; day++) {
      for (int i = 0, count = 2 + random.nextInt(7); i < count; i++) {
        int amount = random.nextInt(9000) - 1000;
        balances[i % 2] += amount;
        Object time =
            clock ? MONDAY.plusDays(day).atTime(8 + i, random.nextInt(60)) : MONDAY.plusDays(day);
        rows.add(time + ",a" + i % 2 + "," + amount + "," + balances[i % 2]);
      }
    }
    return rows;
  }

  private static String table(List<String> rows, boolean reversed) {
    return lines(
        "date,account,amount,balance",
        rows.size(),
        i -> rows.get(reversed ? rows.size() - 1 - i : i));
  }

  private ForecastPreparation accounts(String table, String options) throws IOException {
    return model(table, ("idColumn=account horizon=1 " + options).split(" "));
  }

  private static List<String> values(Stream<Series> all) {
    return all.map(series -> series.id() + Arrays.toString(series.values())).sorted().toList();
  }

  static Stream<Arguments> readings() {
    return Stream.of(
            "label=amount",
            "label=balance",
            "label=amount combine=mean",
            "label=amount combine=last")
        .flatMap(how ->
            Stream.of(
                Arguments.of(how + " every=day", 40),
                Arguments.of(how + " every=week", 120),
                Arguments.of(how + " every=month", 400)));
  }

  @ParameterizedTest
  @MethodSource("readings")
  void reversingAFileChangesNoSeries(String options, int days) throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      List<String> rows = bookings(new Random(seed), days, seed % 2 == 0);

      assertThat(accounts(table(rows, true), options).history())
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(accounts(table(rows, false), options).history());
    }
  }

  @ParameterizedTest
  @MethodSource("readings")
  void cuttingAFileInTwoChangesNoSeries(String options, int days) throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random seeded = new Random(seed);
      List<String> rows = bookings(seeded, days, seed % 2 == 0);
      int cut = rows.size() * 3 / 4 + seeded.nextInt(rows.size() / 5);
      ForecastPreparation model =
          accounts(table(rows.subList(0, cut), seeded.nextBoolean()), options);

      NewerHistory newer =
          newer(model, table(rows.subList(cut, rows.size()), seeded.nextBoolean()));

      assertThat(values(newer.series().stream()))
          .as("seed %d", seed)
          .isEqualTo(
              values(accounts(table(rows, false), options).history().stream().map(Series::of)));
    }
  }

  /** Day 425 is 1 March 2025, and the model ends on the 15th. */
  private NewerHistory marchFrom(int day) throws IOException {
    IntFunction<Object> row = i -> MONDAY.plusDays(i / 2) + "," + (40 + i % 2 * 20);
    ForecastPreparation model = model(lines("date,amount", 2 * 440, row), "every=month");
    return newer(model, rows("date,amount", 2 * 456, i -> i / 2 >= 424 + day, row));
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 15, 10, 1, -5})
  void twoFilesMakeAWholeMonthAndNoRowCountsTwice(int day) throws IOException {
    NewerHistory newer = marchFrom(day);

    assertThat(newer.series().get(0).values()).hasSize(15).endsWith(2800, 3100);
    assertThat(newer.notes()).isSubsetOf(ImportNote.FORECAST_PERIOD_JOINED.sentence("2025-03-01"));
  }

  @Test
  void daysThatNeitherFileHasAreAskedFor() throws IOException {
    NewerHistory newer = marchFrom(20);

    assertThat(newer.series().get(0).values()).hasSize(14);
    assertThat(newer.notes())
        .containsExactly(ImportNote.FORECAST_ROWS_NEEDED.sentence("2025-03-01"));
  }

  @Test
  void aQuietDayBetweenTwoFilesIsZero() throws IOException {
    ForecastPreparation model = model(daily("units", 61, i -> i % 3 != 1, i -> 3), "missing=zero");

    assertThat(newer(model, daily("units", 63, i -> i == 62, i -> 4)).series().get(0).values())
        .endsWith(3, 0, 4);
  }

  @ParameterizedTest
  @CsvSource({"balance, true", "balance, false", "total, true", "stock, true"})
  void aStatementGivesTheClosingBalanceOfEachDay(String name, boolean rowsFall) throws IOException {
    IntFunction<List<String>> day =
        n ->
            List.of(
                (4000 + n) + "," + (5000 + n),
                (n - 1500) + "," + (3500 + 2 * n),
                (-2500 - 2 * n) + ",1000");
    String table =
        lines(
            "date,amount," + name,
            90,
            i ->
                MONDAY.minusDays(i / 3) + "," + day.apply(i / 3).get(rowsFall ? 2 - i % 3 : i % 3));

    ForecastPreparation model = model(table, "label=" + name, "horizon=3");

    assertThat(model.history()).hasSize(1);
    assertThat(first(model).values()).hasSize(30).containsOnly(1000);
  }

  @Test
  void oneNewDayHasTheOrderOfTheTraining() throws IOException {
    ForecastPreparation model =
        model(lines("date,balance", 60, i -> MONDAY.minusDays(i / 2) + "," + i), "horizon=1");

    assertThat(preview(model).sentence()).endsWith("the top one is the latest.");
    assertThat(newer(model, "date,balance\n2024-01-02,7\n2024-01-02,9\n").series().get(0).values())
        .endsWith(2, 0, 7);
  }
}
