package io.trainyard.data.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForecastTimesTest extends ForecastFixture {
  private static final LocalDateTime MIDNIGHT = MONDAY.atStartOfDay();

  private static final Map<String, IntFunction<Object>> TIMES =
      Map.ofEntries(
          Map.entry("minutes", i -> MIDNIGHT.plusMinutes(i)),
          Map.entry("quarter hours", i -> MIDNIGHT.plusMinutes(15L * i)),
          Map.entry("uneven clock", i -> MIDNIGHT.plusMinutes(5L * i).plusSeconds(i * 7 % 13)),
          Map.entry("hours", i -> MIDNIGHT.plusHours(i)),
          Map.entry("newest first", i -> MONDAY.plusDays(39 - i)),
          Map.entry("days at noon", i -> MIDNIGHT.plusDays(i).plusHours(12)),
          Map.entry("midnight in Berlin", i -> MONDAY.plusDays(i) + "T00:00:00+01:00"),
          Map.entry("working days", i -> MONDAY.plusDays(i / 5 * 7 + i % 5)),
          Map.entry("weeks", i -> MONDAY.plusWeeks(i)),
          Map.entry("four weeks", i -> MONDAY.plusWeeks(4L * i)),
          Map.entry("months", i -> YearMonth.from(MONDAY).plusMonths(i)),
          Map.entry("month ends", i -> YearMonth.from(MONDAY).plusMonths(i).atEndOfMonth()),
          Map.entry("months day first", i -> "1/" + (1 + i % 12) + "/" + (2024 + i / 12)),
          Map.entry("months month first", i -> (1 + i % 12) + "/1/" + (2024 + i / 12)),
          Map.entry("compact months", i -> 202401 + i / 12 * 100 + i % 12),
          Map.entry("quarters", i -> (2010 + i / 4) + " Q" + (1 + i % 4)),
          Map.entry("years alone", i -> 1980 + i));

  @ParameterizedTest
  @CsvSource({
    "minutes, minute, 2024-01-01 00:40:00",
    "quarter hours, step, 2024-01-01 10:00:00",
    "uneven clock, step, 2024-01-01 03:20:00",
    "hours, hour, 2024-01-02 16:00:00",
    "newest first, day, 2024-02-10",
    "days at noon, day, 2024-02-10",
    "midnight in Berlin, day, 2024-02-10",
    "working days, workingDay, 2024-02-26",
    "weeks, week, 2024-10-07",
    "four weeks, step, 2027-01-25",
    "months, month, 2027-05-01",
    "month ends, month, 2027-05-31",
    "months day first, month, 2027-05-01",
    "months month first, month, 2027-05-01",
    "compact months, month, 2027-05-01",
    "quarters, quarter, 2020-01-01",
    "years alone, year, 2020"
  })
  void findsTheStepWithoutAnyOption(String times, String word, String next) throws IOException {
    IntFunction<Object> time = Objects.requireNonNull(TIMES.get(times));

    ForecastPreparation model = model(lines("date,sales", 40, i -> time.apply(i) + "," + i * i));

    assertThat(model.step().word()).isEqualTo(word);
    assertThat(next(model)).isEqualTo(next);
    assertThat(first(model).known().count()).isEqualTo(first(model).length()).isEqualTo(40);
  }

  @ParameterizedTest
  @CsvSource({"2024-03-30, 1", "2024-10-26, 0"})
  void aChangeOfTheClockLeavesOneHourOutOrJoinsTwo(LocalDate day, int gaps) throws IOException {
    ZonedDateTime start = day.atStartOfDay(ZoneId.of("Europe/Berlin"));

    ForecastPreparation model =
        model(lines("time,load", 72, i -> start.plusHours(i).toOffsetDateTime() + "," + i));

    Series series = first(model);
    assertThat(model.source().sums()).isFalse();
    assertThat(series.length() - series.known().count()).isEqualTo(gaps);
    assertThat(next(model))
        .isEqualTo(start.plusHours(72).toLocalDateTime().toString().replace('T', ' ') + ":00");
  }

  @ParameterizedTest
  @CsvSource({
    "'year,month', 12, '', month, 2013-05-01",
    "'Jahr,Quartal', 4, Q, quarter, 2020-01-01",
    "'Jahr,KW', 52, '', week, 2010-10-11",
    "'year,quarter', 4, '', quarter, 2020-01-01"
  })
  void aYearAndItsPartAreOneTime(String header, int parts, String mark, String word, String next)
      throws IOException {
    String table =
        lines(header + ",n", 40, i -> (2010 + i / parts) + "," + mark + (1 + i % parts) + "," + i);

    ForecastPreparation model = model(table, "horizon=4");

    assertThat(model.history()).hasSize(1);
    assertThat(model.source().inputs()).isEmpty();
    assertThat(model.step().word()).isEqualTo(word);
    assertThat(next(model)).isEqualTo(next);
  }

  @Test
  void aDayMonthAndYearInAnyOrderAreOneTime() throws IOException {
    String table =
        lines("day,month,year,n", 40, i -> "%1$te,%1$tm,%1$tY,".formatted(MONDAY.plusDays(i)) + i);

    assertThat(next(model(table, "horizon=4"))).isEqualTo("2024-02-10");
  }

  @Test
  void namedMonthsGetTheHintAndGoOnInNewerRowsUnlessTheyAreIds() throws IOException {
    String table =
        lines("year,month,n", 120, i -> (2010 + i / 12) + "," + Month.of(1 + i % 12) + "," + i);
    ForecastPreparation model = model(table, "horizon=3");

    for (String newer :
        List.of("Month,Year,n\nJan.,2020,1\nMärz,2020,3\n", "date,n\n2020-03-01,3\n")) {
      assertThat(
              NewerHistory.read(model, file(newer), folder, DateOrder.AS_TRAINED)
                  .series()
                  .get(0)
                  .values())
          .hasSize(123);
    }
    assertThat(model(table, "horizon=3", "idColumn=month").history()).hasSize(12);
    try (ParsedDataset rows = read(table, "label=n")) {
      assertThat(rows.arrangement().warnings())
          .anyMatch(hint -> "12".equals(hint.options().get("horizon")));
    }
  }

  @Test
  void missingDaysAreGapsAndNotZeros() throws IOException {
    ParsedDataset dataset = read(days(40).replaceAll("2024-01-1[0-2].*\n", ""));

    assertThat(first(model(dataset)).values()[9]).isNaN();
    assertThat(dataset.warnings()).contains(ImportNote.FORECAST_UNKNOWN.sentence(3, 40));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2042", "2004"})
  void aSlipInAYearIsLeftOutAndSaid(String year) throws IOException {
    ParsedDataset dataset = read(days(40).replace("2024-01-20", year + "-01-20"));

    assertThat(first(model(dataset)).length()).isEqualTo(40);
    assertThat(dataset.warnings())
        .contains(ImportNote.FORECAST_FAR_TIMES.sentence(year + "-01-20"));
  }

  @Test
  void aWeekThatHasNotEndedDoesNotMoveTheOthers() throws IOException {
    String weeks =
        lines("date,sales", 20, i -> MONDAY.plusDays(7L * i - (i == 19 ? 2 : 0)) + "," + i);

    assertThat(next(model(weeks))).isEqualTo(MONDAY.plusWeeks(20).toString());
  }

  @Test
  void receiptsAreAddedUpByDay() throws IOException {
    Random random = new Random(1);
    String receipts =
        lines(
            "time,receipt,amount",
            300,
            i -> {
              int day = i / 10 < 5 ? i / 10 : i / 10 + 1;
              return MIDNIGHT.plusDays(day).plusMinutes(480 + random.nextInt(600))
                  + ",R"
                  + i
                  + ",2";
            });

    Series series = first(model(receipts, "horizon=7", "label=amount"));

    assertThat(series.values()).hasSize(31).startsWith(20, 20, 20, 20, 20, 0, 20);
  }

  @Test
  void temperaturesOfOneTimeAreAveraged() throws IOException {
    String twice = lines("date,temperature", 60, i -> MONDAY.plusDays(i / 2) + "," + i);

    assertThat(first(model(twice)).values()).startsWith(0.5f, 2.5f);
  }

  @Test
  void everyIndexFindsItsOwnTimeAgain() {
    Random random = new Random(2);
    List<TimeStep.Unit> units =
        List.of(
            TimeStep.Unit.SECOND,
            TimeStep.Unit.DAY,
            TimeStep.Unit.WORKING_DAY,
            TimeStep.Unit.MONTH);
    for (int round = 0; round < 2000; round++) {
      TimeStep.Unit unit = units.get(random.nextInt(units.size()));
      long anchor = TimeStep.unitsOf(unit, random.nextInt());
      TimeStep step = TimeStep.of(unit, 1 + random.nextInt(12), anchor, 1 + random.nextInt(31));
      long index = random.nextInt(1000) - 500L;

      double time = TimeCells.parser(NumericColumnFormat.DATE_YEAR_FIRST).parse(step.text(index));

      assertThat(step.indexOf(time)).as("%s", step).isEqualTo(index);
    }
  }
}
