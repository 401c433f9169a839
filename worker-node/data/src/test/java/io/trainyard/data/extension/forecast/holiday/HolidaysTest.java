package io.trainyard.data.extension.forecast.holiday;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.data.extension.forecast.ForecastFixture;
import io.trainyard.data.extension.forecast.SpecialDays;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HolidaysTest extends ForecastFixture {
  @ParameterizedTest
  @CsvSource({
    "GB, 2026-04-06, true, false",
    "GB, 2026-08-31, true, false",
    "GB-SCT, 2026-04-06, false, false",
    "SG, 2026-02-17, true, false",
    "HK, 2026-02-19, true, false",
    "MU, 2026-02-17, true, false",
    "JP, 2026-02-23, true, false",
    "JP, 2026-03-20, true, false",
    "JP, 2026-05-06, true, false",
    "JP, 2026-12-23, false, true",
    "DE-BY, 2026-01-06, true, true",
    "DE, 2026-01-06, false, false"
  })
  void correctedCalendarsLeaveStoredModelsAlone(
      String code, LocalDate date, boolean now, boolean stored) {
    assertThat(new Holidays(code, true).nameOf(date) != null).isEqualTo(now);
    assertThat(new Holidays(code, false).nameOf(date) != null).isEqualTo(stored);
  }

  @Test
  void thePreviewListsTheHolidaysAndNamesTheRegions() throws IOException {
    String table = lines("date,sales", 60, i -> MONDAY.plusDays(i) + "," + i);

    assertThat(
            String.join(
                "\n", read(table, "holidays=gb; 2024-06-17=Fair, 2024-03-29=none").warnings()))
        .contains(
            "are: 2024-04-01 Easter Monday",
            "2024-06-17 Fair",
            "GB-ENG is used",
            "GB-SCT (Scotland)");
  }

  @Test
  void aComingDateIsLikeThePastOnesOfItsName() throws IOException {
    String table =
        lines(
            "date,sales",
            200,
            i -> MONDAY.plusDays(i) + "," + (i == 60 || i == 130 ? 300 : 98 + i * i % 5));
    ForecastPreparation model =
        model(table, "holidays=2024-03-01=Fair,2024-05-10=Fair,2024-07-20=Fair", "horizon=2");
    SpecialDays special = SpecialDays.of(first(model), model.source(), model.step());

    assertThat(special.factorAt(first(model).end())).isEqualTo(1);
    assertThat(special.factorAt(first(model).end() + 1)).isBetween(2.7, 3.3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"15.06.2026", "2026-02-30", "FR", "=Fair"})
  void aWrongDateIsQuoted(String entry) {
    assertThatThrownBy(() -> new Holidays("DE," + entry, true))
        .hasMessageContaining(entry + "\" is not the date");
  }

  @Test
  void anyListOfDatesGivesExactlyThese() {
    Random random = new Random(1);
    for (int round = 0; round < 50; round++) {
      List<LocalDate> dates =
          random.ints(1 + round, 0, 300).distinct().mapToObj(MONDAY::plusDays).toList();
      List<String> ends = List.of(",", " ; ", "\r\n", "=,", " = Fair,,");
      Holidays read =
          new Holidays(
              dates.stream()
                  .map(date -> date + ends.get(random.nextInt(ends.size())))
                  .collect(Collectors.joining()),
              true);

      assertThat(MONDAY.datesUntil(MONDAY.plusYears(1)).filter(date -> read.nameOf(date) != null))
          .containsExactlyInAnyOrderElementsOf(dates);
    }
  }
}
