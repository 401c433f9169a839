package io.trainyard.data.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which periods count, and which series still get a forecast. */
class PeriodsAndEndsTest extends ReadingFixture {
  @Test
  void aDropInTheLastMonthCountsUnlessTheUserLeavesItOut() throws IOException {
    String table = months("revenue", i -> i == 59 ? 0.4 : 1);
    String drop = ImportNote.FORECAST_DROP.sentence("2024-12-01");
    ParsedDataset dataset = read(table);

    assertThat(next(model(dataset))).isEqualTo("2025-01-01");
    assertThat(dataset.warnings()).contains(drop);
    assertThat(read(table, "keepPartial=true").warnings()).doesNotContain(drop);
    assertThat(next(model(table, "keepPartial=false"))).isEqualTo("2024-12-01");
    assertThat(newer(model(dataset), "month,revenue\n2024-12,1020\n2025-01,90\n").series())
        .singleElement()
        .satisfies(series -> assertThat(series.values()).hasSize(61).endsWith(1020, 90));
  }

  @Test
  void aFallThatIsUsualOrHasBegunEarlierGetsNoWarning() throws IOException {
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
      assertThat(read(table, "horizon=1").warnings())
          .doesNotContain(ImportNote.FORECAST_DROP.sentence("2024-12-01"));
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

    assertThat(own.series()).extracting(series -> series.id().get(0)).containsExactly("s0", "s1");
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
                "time",
                List.of(),
                source.timeFormat(),
                List.of(),
                "amount",
                true,
                List.of(),
                null,
                Map.of()),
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
