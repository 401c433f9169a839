package io.trainyard.contract.forecast;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The regular times of a series, each of which has an index. Times are in UTC.
 *
 * @param count how many units a step has
 * @param anchor the unit, counted like {@link #unitsOf}, in which the index is 0
 * @param day for months: the day on which a step lies; 31 stands for the last one
 * @param periods true if a time belongs to the step that began before it, as a receipt does to its
 *     week, and null if to the nearest one
 */
public record TimeStep(
    Unit unit,
    int count,
    long anchor,
    int day,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean periods) {
  public static final int DAY_SECONDS = 24 * 60 * 60;
  public static final int LAST_DAY = 31;

  /** 1970-01-01 was a Thursday. */
  private static final int DAYS_AFTER_MONDAY = 3;

  /** The unit in which steps are counted. Years and numbers stand in a table as plain numbers. */
  public enum Unit {
    SECOND,
    DAY,
    WORKING_DAY,
    MONTH,
    YEAR,
    NUMBER
  }

  public TimeStep {
    if (unit == null || count < 1 || day < 1 || day > LAST_DAY) {
      throw new IllegalArgumentException("the step of the times is impossible");
    }
  }

  public static TimeStep of(Unit unit, int count, long anchor, int day) {
    return new TimeStep(unit, count, anchor, day, null);
  }

  /** The unit in which a time lies: seconds since 1970, or the plain number of a year or step. */
  public static long unitsOf(Unit unit, double time) {
    long days = (long) Math.floor(time / DAY_SECONDS);
    long sinceMonday = days + DAYS_AFTER_MONDAY;
    return switch (unit) {
      case SECOND, YEAR, NUMBER -> Math.round(time);
      case DAY -> days;
      case WORKING_DAY ->
          5 * Math.floorDiv(sinceMonday, 7) + Math.min(4, Math.floorMod(sinceMonday, 7));
      case MONTH -> {
        LocalDate date = LocalDate.ofEpochDay(days);
        yield 12L * date.getYear() + date.getMonthValue() - 1;
      }
    };
  }

  /** The index of the step to which a time belongs. */
  public long indexOf(double time) {
    return Math.floorDiv(
        unitsOf(unit, time) - anchor + (Boolean.TRUE.equals(periods) ? 0 : count / 2), count);
  }

  /** Returns empty for years and numbers. */
  public Optional<LocalDateTime> timeAt(long index) {
    long units = anchor + index * count;
    return switch (unit) {
      case YEAR, NUMBER -> Optional.empty();
      case SECOND -> Optional.of(LocalDateTime.ofEpochSecond(units, 0, ZoneOffset.UTC));
      case DAY -> startOf(units);
      case WORKING_DAY ->
          startOf(7 * Math.floorDiv(units, 5) + Math.floorMod(units, 5) - DAYS_AFTER_MONDAY);
      case MONTH -> {
        YearMonth month = YearMonth.of(0, 1).plusMonths(units);
        yield Optional.of(month.atDay(Math.min(day, month.lengthOfMonth())).atStartOfDay());
      }
    };
  }

  private static Optional<LocalDateTime> startOf(long epochDay) {
    return Optional.of(LocalDate.ofEpochDay(epochDay).atStartOfDay());
  }

  /** Formats a time for spreadsheets and pandas: 2026-03-24, 2026-03-24 14:30:00 or 2026. */
  public String text(long index) {
    String pattern = unit == Unit.SECOND ? "uuuu-MM-dd HH:mm:ss" : "uuuu-MM-dd";
    return timeAt(index)
        .map(DateTimeFormatter.ofPattern(pattern, Locale.ROOT)::format)
        .orElseGet(() -> Long.toString(anchor + index * count));
  }

  /** The lengths in steps of the seasons that the calendar has, the shortest first. */
  public List<Integer> seasons() {
    return switch (unit) {
      case SECOND -> count < 60 ? seasons(60, 3600) : seasons(DAY_SECONDS, 7 * DAY_SECONDS);
      case DAY -> count == 7 ? List.of(52) : count == 1 ? List.of(7, 364) : List.of();
      case WORKING_DAY -> seasons(5, 260);
      case MONTH -> seasons(12);
      case YEAR, NUMBER -> List.of();
    };
  }

  private List<Integer> seasons(int... units) {
    return IntStream.of(units)
        .filter(length -> length > count && length % count == 0)
        .mapToObj(length -> length / count)
        .toList();
  }

  /** The shortest season, or 1 if there is none or so many values do not hold it. */
  public int season(int values) {
    return seasons().stream().filter(length -> length <= values).findFirst().orElse(1);
  }

  /** The key of the word for one step, such as {@code week}; {@code step} if there is none. */
  public String word() {
    return wordFor(count).orElse("step");
  }

  /** The key of the word for the time that so many steps take; empty if there is none. */
  public Optional<String> wordForSteps(int steps) {
    return wordFor((long) steps * count);
  }

  private Optional<String> wordFor(long units) {
    Map<Long, String> words =
        switch (unit) {
          case SECOND ->
              Map.of(1L, "second", 60L, "minute", 3600L, "hour", 86_400L, "day", 604_800L, "week");
          case DAY -> Map.of(1L, "day", 7L, "week", 364L, "year");
          case WORKING_DAY -> Map.of(1L, "workingDay", 5L, "week", 260L, "year");
          case MONTH -> Map.of(1L, "month", 3L, "quarter", 12L, "year");
          case YEAR -> Map.of(1L, "year");
          case NUMBER -> Map.of();
        };
    return Optional.ofNullable(words.get(units));
  }
}
