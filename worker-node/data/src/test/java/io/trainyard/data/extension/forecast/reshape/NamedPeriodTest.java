package io.trainyard.data.extension.forecast.reshape;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.time.temporal.IsoFields;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NamedPeriodTest {
  private static final List<String> WEEKS =
      List.of(
          "%1$d-W%3$02d",
          "%1$dW%3$02d",
          "%1$d W%3$d",
          "KW %3$02d/%1$d",
          "KW%3$d %1$d",
          "%3$d. KW %1$d",
          "%1$d-KW%3$02d",
          "Week %3$d, %1$d",
          "%1$d Week %3$d",
          "W%3$02d-%2$02d",
          "KW %3$02d/%2$02d",
          "%2$02d-W%3$02d",
          "%3$02d. KW %2$02d",
          "%1$d_w%3$d");
  private static final List<String> MONTHS =
      List.of(
          "%1$dM%3$02d",
          "%1$d-M%3$02d",
          "%1$dm%3$d",
          "M%3$02d %1$d",
          "%4$s %1$d",
          "%4$s-%2$02d",
          "%1$d %4$s",
          "%4$s%1$d",
          "%1$d%4$s",
          "%4$s. %1$d",
          "%4$s '%2$02d");
  private static final List<String> QUARTERS =
      List.of(
          "%1$dQ%3$d",
          "%1$d-Q%3$d",
          "Q%3$d %1$d",
          "Q%3$d/%2$02d",
          "Q%3$d'%2$02d",
          "%3$dQ%2$02d",
          "%3$dQ%1$d",
          "%2$02dQ%3$d",
          "%3$d. Quartal %1$d",
          "%3$d. Vj. %1$d",
          "%1$d Quarter %3$d",
          "%3$dth Quarter %1$d");

  private final Random random = new Random(64);

  @Test
  void everySpellingOfAPeriodGivesItsFirstDay() {
    for (int round = 0; round < 2000; round++) {
      LocalDate day = LocalDate.of(1971, 1, 1).plusDays(random.nextInt(98 * 365));
      Locale language = random.nextBoolean() ? Locale.ENGLISH : Locale.GERMAN;
      TextStyle style = random.nextBoolean() ? TextStyle.FULL : TextStyle.SHORT;
      String month = day.getMonth().getDisplayName(style, language).replace(".", "");
      check(
          WEEKS,
          day.get(IsoFields.WEEK_BASED_YEAR),
          day.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR),
          "",
          day.with(DayOfWeek.MONDAY));
      check(MONTHS, day.getYear(), day.getMonthValue(), month, day.withDayOfMonth(1));
      check(
          QUARTERS,
          day.getYear(),
          day.get(IsoFields.QUARTER_OF_YEAR),
          "",
          day.with(IsoFields.DAY_OF_QUARTER, 1));
    }
  }

  private void check(List<String> forms, int year, int number, String name, LocalDate start) {
    String text =
        String.format(
            Locale.ROOT, forms.get(random.nextInt(forms.size())), year, year % 100, number, name);
    String cell = random.nextBoolean() ? text : " " + text.toUpperCase(Locale.ROOT) + " ";
    assertThat(NamedPeriod.of(cell).map(NamedPeriod::start)).as(cell).contains(start);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2024-W54",
        "2024-W00",
        "2024M13",
        "Q5 2024",
        "Q1",
        "W12",
        "M2024",
        "A1 2024",
        "2024-03",
        "Item 12",
        "2024 Jan 2024",
        "Q1 202",
        "1234",
        ""
      })
  void otherCellsAreNoPeriods(String cell) {
    assertThat(NamedPeriod.of(cell)).isEmpty();
  }

  @Test
  void noTextFailsOrGivesAnImpossibleYear() {
    List<String> pieces =
        List.of(
            "2024", "0", "1", "53", "99", "٣", "W", "kw", "Q", "m", "h", "Mär", "st", "-", ".", " ",
            "/", "_");
    for (int round = 0; round < 20_000; round++) {
      String cell =
          random
              .ints(1 + random.nextInt(6), 0, pieces.size())
              .mapToObj(pieces::get)
              .collect(Collectors.joining());
      Stream.of(NamedPeriod.of(cell), NamedPeriod.bareWeek(cell), NamedPeriod.withoutYear(cell))
          .flatMap(Optional::stream)
          .forEach(period -> assertThat(period.start().getYear()).as(cell).isBetween(999, 9999));
    }
  }
}
