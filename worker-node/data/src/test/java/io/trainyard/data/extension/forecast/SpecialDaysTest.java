package io.trainyard.data.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import de.focus_shift.jollyday.core.HolidayManager;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.holiday.Holidays;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SpecialDaysTest {
  private static final TimeStep DAYS = TimeStep.of(TimeStep.Unit.DAY, 1, 0, 1);
  private static final LocalDate END = LocalDate.of(2025, 12, 1);
  private static final List<LocalDate> EASTER_MONDAYS =
      List.of(LocalDate.of(2024, 4, 1), LocalDate.of(2025, 4, 21), LocalDate.of(2026, 4, 6));

  private static ForecastSource source(@Nullable String holidays, ForecastSource.Input... inputs) {
    ReadingOptions asked = new ReadingOptions(null, null, null, holidays, null, null);
    return new ForecastSource(
        "day",
        List.of(),
        NumericColumnFormat.DECIMAL_POINT,
        List.of(),
        "sales",
        false,
        List.of(inputs),
        new SeriesReading(
            asked,
            ReadingOptions.Combine.SUM,
            ReadingOptions.Missing.UNKNOWN,
            false,
            null,
            null,
            null,
            null,
            null),
        Map.of());
  }

  private static float[] daily(int days, int beyond, ToDoubleFunction<LocalDate> value) {
    float[] values = new float[days + beyond];
    for (int i = 0; i < values.length; i++) {
      values[i] = (float) value.applyAsDouble(END.minusDays(days - i));
    }
    return values;
  }

  /** With a strong Saturday and noise of a tenth. */
  private static Series shop(int days, long seed, ToDoubleFunction<LocalDate> factor) {
    Random random = new Random(seed);
    float[] values =
        daily(
            days,
            0,
            day ->
                (day.getDayOfWeek() == DayOfWeek.SATURDAY ? 180 : 100)
                    * factor.applyAsDouble(day)
                    * (1 + 0.1 * random.nextGaussian()));
    return new Series(List.of(), END.toEpochDay() - days, values, List.of());
  }

  private static double christmas(LocalDate day) {
    int date = day.getMonth() == Month.DECEMBER ? day.getDayOfMonth() : 0;
    return date == 25 || date == 26 ? 0 : date >= 18 && date <= 23 ? 2 : 1;
  }

  private static double factor(Series past, ForecastSource source, LocalDate day) {
    return SpecialDays.of(past, source, DAYS).factorAt(day.toEpochDay());
  }

  private static long specialDaysOfAYear(Series past) {
    SpecialDays special = SpecialDays.of(past, source(null), DAYS);
    return LongStream.range(past.end(), past.end() + 365)
        .filter(day -> special.factorAt(day) != 1)
        .count();
  }

  @Test
  void fiveYearsTeachChristmasAndNothingElse() {
    Series past = shop(5 * 365, 1, SpecialDaysTest::christmas);

    assertThat(factor(past, source(null), END.withDayOfMonth(25))).isCloseTo(0, within(1e-9));
    assertThat(factor(past, source(null), END.withDayOfMonth(20))).isCloseTo(2, within(0.3));
    assertThat(specialDaysOfAYear(past)).isEqualTo(8);
    assertThat(SpecialDays.note(List.of(past), source(null), DAYS, 17)).isEmpty();
    assertThat(SpecialDays.note(List.of(past), source(null), DAYS, 18).orElseThrow())
        .endsWith(": 2025-12-18.");
    assertThat(SpecialDays.of(past, source(null), DAYS).removedFrom(past).known().toArray())
        .hasSize(past.length() - 10);
  }

  @Test
  void oneYearTeachesTheTurnOfTheYearButNoOtherSingleDay() {
    LocalDate flood = LocalDate.of(2025, 6, 10);
    Series past = shop(400, 2, day -> day.equals(flood) ? 0 : christmas(day));

    assertThat(factor(past, source(null), END.withDayOfMonth(25))).isCloseTo(0, within(1e-9));
    assertThat(factor(past, source(null), flood.plusYears(1))).isEqualTo(1);
  }

  @Test
  void noiseTeachesNoSpecialDays() {
    for (int years = 2; years <= 6; years++) {
      assertThat(specialDaysOfAYear(shop(years * 365, years, day -> 1)))
          .as("%d years", years)
          .isZero();
    }
  }

  @Test
  void promotionsOnRandomDaysAlmostNeverPassForDates() {
    Random random = new Random(3);
    long learned = 0;
    for (int seed = 0; seed < 10; seed++) {
      learned += specialDaysOfAYear(shop(3 * 365, seed, day -> random.nextInt(10) == 0 ? 3 : 1));
    }
    assertThat(learned).isLessThanOrEqualTo(3);
  }

  @Test
  void aDayThatKeepsItsWeekdayIsLearned() {
    var fourthThursday = TemporalAdjusters.dayOfWeekInMonth(4, DayOfWeek.THURSDAY);
    Series past =
        shop(4 * 365, 4, day -> day.equals(day.withMonth(11).with(fourthThursday)) ? 0.3 : 1);

    assertThat(factor(past, source(null), LocalDate.of(2026, 11, 26))).isCloseTo(0.3, within(0.05));
    assertThat(specialDaysOfAYear(past)).isEqualTo(1);
  }

  @Test
  void easterNeedsTheCountry() {
    Series past = shop(2 * 365, 5, day -> EASTER_MONDAYS.contains(day) ? 0.2 : 1);

    assertThat(factor(past, source("DE"), EASTER_MONDAYS.get(2))).isCloseTo(0.2, within(0.05));
    assertThat(factor(past, source("DE"), LocalDate.of(2026, 5, 1))).isEqualTo(1);
    assertThat(factor(past, source(null), EASTER_MONDAYS.get(2))).isEqualTo(1);
  }

  @Test
  void aHolidayThatTheHistoryLacksIsLikeTheOthers() {
    Holidays german = Holidays.of(source("DE")).orElseThrow();
    Series past = shop(250, 6, day -> german.nameOf(day) == null ? 1 : 0);

    assertThat(factor(past, source("DE"), END.withDayOfMonth(25))).isCloseTo(0, within(1e-9));
    assertThat(factor(past, source("DE"), END.withDayOfMonth(17))).isEqualTo(1);
  }

  @Test
  void whatAKnownInputExplainsIsLeftToIt() {
    ToDoubleFunction<LocalDate> fair =
        day -> day.getMonthValue() == 12 && day.getDayOfMonth() == 6 ? 1 : 0;
    Series plain = shop(4 * 365, 7, day -> 1 + fair.applyAsDouble(day));
    Series flagged =
        new Series(List.of(), plain.first(), plain.values(), List.of(daily(4 * 365, 14, fair)));
    ForecastSource.Input known = new ForecastSource.Input("fair", null, true);

    assertThat(factor(plain, source(null), END.withDayOfMonth(6))).isCloseTo(2, within(0.3));
    assertThat(factor(flagged, source(null, known), END.withDayOfMonth(6))).isEqualTo(1);
  }

  @Test
  void theHoursOfAHolidayShareItsFactor() {
    TimeStep hours = TimeStep.of(TimeStep.Unit.SECOND, 3600, 0, 1);
    Series days = shop(120, 8, day -> day.equals(LocalDate.of(2025, 10, 3)) ? 0.3 : 1);
    float[] values = new float[24 * days.length()];
    for (int i = 0; i < values.length; i++) {
      values[i] = days.values()[i / 24] * (i % 24);
    }
    SpecialDays special =
        SpecialDays.of(
            new Series(List.of(), 24 * days.first(), values, List.of()), source("DE"), hours);
    long christmas = 24 * END.withDayOfMonth(25).toEpochDay();

    assertThat(special.factorAt(christmas + 13)).isCloseTo(0.3, within(0.1));
    assertThat(special.factorAt(christmas - 1)).isEqualTo(1);
  }

  @Test
  void aSourceOfTheReleasedVersionKnowsNoSpecialDays() {
    ForecastSource released =
        new ForecastSource(
            "day",
            List.of(),
            NumericColumnFormat.DECIMAL_POINT,
            List.of(),
            "sales",
            false,
            List.of(),
            null,
            Map.of());

    assertThat(
            factor(shop(5 * 365, 1, SpecialDaysTest::christmas), released, END.withDayOfMonth(25)))
        .isEqualTo(1);
  }

  @Test
  void holidaysThatCannotBeUsedAreRefused() {
    TimeStep weeks = TimeStep.of(TimeStep.Unit.DAY, 7, 0, 1);

    for (String wrong : List.of("GERMANY", "XX", "-", "")) {
      assertThatThrownBy(() -> SpecialDays.checkHolidays(source(wrong), DAYS))
          .hasMessageContaining("two letters of a country");
    }
    assertThatThrownBy(() -> SpecialDays.checkHolidays(source("DE-XX"), DAYS))
        .hasMessageContaining("DE, DE-BB");
    assertThatThrownBy(() -> SpecialDays.checkHolidays(source("DE"), weeks))
        .hasMessageContaining("shorter step");
  }

  /** The calendars are read without the XML parser that their library comes with. */
  @Test
  @Tag("long")
  void everyCountryHasHolidays() {
    assertThat(HolidayManager.getSupportedCalendarCodes())
        .filteredOn(code -> code.length() == 2)
        .hasSizeGreaterThan(80)
        .allMatch(code ->
            END.minusYears(1)
                .datesUntil(END)
                .anyMatch(day -> Holidays.of(source(code)).orElseThrow().nameOf(day) != null));
  }
}
