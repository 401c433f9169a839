package io.trainyard.data.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StrayTimesTest extends ReadingFixture {
  private static String twoADay(int from, int to) {
    return lines("date,amount", 2 * (to - from), i -> MONDAY.plusDays(from + i / 2) + ",50");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-10-07", "2025-12-20", "2023-03-01", "2052-01-01"})
  void aMistypedYearInALongTableIsLeftOutAndNamed(String date) throws IOException {
    ParsedDataset dataset = read(twoADay(0, 670) + date + ",50\n", "horizon=1");

    assertThat(first(model(dataset)).values()).hasSize(670).containsOnly(100);
    assertThat(dataset.warnings()).contains(ImportNote.FORECAST_FAR_TIMES.sentence(date));
  }

  @ParameterizedTest
  @CsvSource({
    "2042-04-10, 20",
    "2025-04-10, 20",
    "2023-04-10, 20",
    "2025-04-10, 1",
    "2023-04-10, 1"
  })
  void soIsOneInNewerRows(String date, int days) throws IOException {
    NewerHistory newer =
        newer(model(twoADay(0, 100), "horizon=1"), twoADay(100, 100 + days) + date + ",50\n");

    assertThat(newer.series().get(0).values()).hasSize(100 + days).containsOnly(100);
    assertThat(newer.notes()).contains(ImportNote.FORECAST_FAR_TIMES.sentence(date));
  }

  @Test
  void theUserCanKeepFarTimesAlsoForNewerRows() throws IOException {
    ForecastPreparation model =
        model(twoADay(0, 400) + "2025-04-01,50\n", "horizon=1", "keepFarTimes=true");
    Series later = newer(model, twoADay(457, 470) + "2026-04-05,50\n").series().get(0);

    assertThat(next(model)).isEqualTo("2025-04-02");
    assertThat(model.step().text(later.end())).isEqualTo("2026-04-06");
  }

  @ParameterizedTest
  @CsvSource({"60, 2", "240, 3"})
  void aShopThatOpensAgainKeepsItsFirstDays(int pause, int open) throws IOException {
    String table = daily("sales", 500 + pause + open, i -> i < 500 || i >= 500 + pause, i -> i);

    assertThat(first(model(table, "horizon=7")).length()).isEqualTo(500 + pause + open);
  }

  @Test
  void aPlanKeepsASingleDayThatIsFarAhead() throws IOException {
    String table =
        daily(
            "discount,sales",
            541,
            i -> i < 500 || i == 540,
            i -> i < 500 ? i % 9 + "," + (100 + i % 13) : "7,");

    Series series = first(model(table, "label=sales", "horizon=60"));

    assertThat(series.inputAt(0, series.first() + 540)).isEqualTo(7);
  }

  @Test
  void aFewNewMonthsAreNotFarFromEachOther() throws IOException {
    NewerHistory newer =
        newer(model(months("price", i -> 1)), "month,price\n2025-02,1\n2025-03,2\n2025-06,3\n");

    assertThat(newer.series().get(0).values()).hasSize(66);
  }

  @Test
  void aTableThatLiesWhollyFarAheadGetsANote() throws IOException {
    assertThat(newer(model(days(40)), "date,sales\n2042-02-10,1\n").notes())
        .contains(ImportNote.FORECAST_ROWS_NEEDED.sentence("2024-02-10"));
  }
}
