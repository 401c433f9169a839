package io.trainyard.data.forecast;

import de.focus_shift.jollyday.core.Holiday;
import de.focus_shift.jollyday.core.HolidayManager;
import de.focus_shift.jollyday.core.HolidayType;
import de.focus_shift.jollyday.core.ManagerParameters;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import java.time.LocalDate;
import java.time.Year;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The public holidays of a country or one of its regions, from Jollyday. Thread-safe. */
final class PublicHolidays {
  /** All days off that stand in for a holiday on a weekend count as the same one. */
  private static final String SUBSTITUTE = "substitute";

  private static final Map<String, PublicHolidays> LOADED = new ConcurrentHashMap<>();

  private final HolidayManager calendar;
  private final String[] region;
  private final Map<Integer, Map<LocalDate, String>> years = new ConcurrentHashMap<>();

  private PublicHolidays(String code) {
    List<String> parts = List.of(code.toLowerCase(Locale.ROOT).split("-", 2));
    if (parts.get(0).length() != 2
        || !HolidayManager.getSupportedCalendarCodes().stream()
            .anyMatch(parts.get(0)::equalsIgnoreCase)) {
      throw DatasetErrors.invalidOption(
          "holidays", ReasonCode.FORECAST_UNKNOWN_COUNTRY, Words.printable(code));
    }
    calendar = HolidayManager.getInstance(ManagerParameters.create(parts.get(0)));
    region = parts.stream().skip(1).toArray(String[]::new);
    Set<String> regions = calendar.getCalendarHierarchy().getChildren().keySet();
    if (region.length > 0 && regions.stream().noneMatch(region[0]::equalsIgnoreCase)) {
      String country = parts.get(0).toUpperCase(Locale.ROOT);
      throw DatasetErrors.invalidOption(
          "holidays",
          ReasonCode.FORECAST_UNKNOWN_REGION,
          Words.printable(code),
          regions.stream()
              .map(one -> ", " + country + "-" + one.toUpperCase(Locale.ROOT))
              .sorted()
              .collect(Collectors.joining("", country, "")));
    }
  }

  /** Takes {@code DE} or {@code DE-BY}. Throws INVALID_DATASET if there is no such calendar. */
  static PublicHolidays of(String code) {
    return LOADED.computeIfAbsent(code, PublicHolidays::new);
  }

  /** What the holiday is called in every year; null on other days. */
  @Nullable String nameOf(LocalDate date) {
    return years.computeIfAbsent(date.getYear(), this::ofYear).get(date);
  }

  private Map<LocalDate, String> ofYear(int year) {
    Map<LocalDate, String> names = new HashMap<>();
    // The substitute for New Year's Day can lie in the year before.
    for (int near = year; near <= year + 1; near++) {
      for (Holiday holiday : holidays(near)) {
        names.merge(
            holiday.getActualDate(),
            holiday.getPropertiesKey(),
            (one, other) -> one.equals(SUBSTITUTE) ? other : one);
        names.putIfAbsent(holiday.getDate(), SUBSTITUTE);
      }
    }
    return names;
  }

  /** Sorted, so that two holidays on one day always give the same name. */
  private List<Holiday> holidays(int year) {
    return calendar.getHolidays(Year.of(year), region).stream()
        .filter(holiday -> holiday.getType() != HolidayType.OBSERVANCE)
        .sorted(Comparator.comparing(Holiday::getPropertiesKey))
        .toList();
  }
}
