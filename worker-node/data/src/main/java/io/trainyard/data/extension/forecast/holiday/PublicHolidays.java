package io.trainyard.data.extension.forecast.holiday;

import de.focus_shift.jollyday.core.Holiday;
import de.focus_shift.jollyday.core.HolidayManager;
import de.focus_shift.jollyday.core.HolidayType;
import de.focus_shift.jollyday.core.ManagerParameters;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.Year;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The public holidays of a country or one of its regions. Thread-safe. */
final class PublicHolidays {
  /** All days off that stand in for a holiday on a weekend count as the same one. */
  private static final Name SUBSTITUTE = Name.of("Substitute day");

  private static final Map<String, PublicHolidays> LOADED = new ConcurrentHashMap<>();

  private final String country;
  private final HolidayManager calendar;
  private final String[] region;
  private final Map<Integer, Map<LocalDate, Name>> years = new ConcurrentHashMap<>();

  /** The key is the same in every year; the text is English. */
  record Name(String key, String text) {
    static Name of(String text) {
      return new Name(text, text);
    }
  }

  private PublicHolidays(String code, boolean corrected) {
    List<String> parts = List.of(code.toLowerCase(Locale.ROOT).split("-", 2));
    country = parts.get(0).toUpperCase(Locale.ROOT);
    if (country.length() != 2
        || HolidayManager.getSupportedCalendarCodes().stream()
            .noneMatch(country::equalsIgnoreCase)) {
      throw DatasetErrors.invalidOption(
          "holidays", ReasonCode.FORECAST_UNKNOWN_COUNTRY, Words.printable(code));
    }
    calendar = HolidayManager.getInstance(ManagerParameters.create(parts.get(0)));
    region = parts.stream().skip(1).toArray(String[]::new);
    if (region.length > 0 && !regions().containsKey(code.toUpperCase(Locale.ROOT))) {
      String choices = regions().isEmpty() ? country : country + ", " + namedRegions();
      throw DatasetErrors.invalidOption(
          "holidays", ReasonCode.FORECAST_UNKNOWN_REGION, Words.printable(code), choices);
    }
    if (corrected) {
      readListedYears();
    }
  }

  /** Takes {@code DE} or {@code DE-BY}. Throws INVALID_DATASET if there is no such calendar. */
  static PublicHolidays of(String code, boolean corrected) {
    return LOADED.computeIfAbsent(
        code + " " + corrected, key -> new PublicHolidays(code, corrected));
  }

  /** Where Jollyday is out of date, a list replaces it. Each line has a name and its dates. */
  private void readListedYears() {
    try (InputStream list = PublicHolidays.class.getResourceAsStream(country + ".txt")) {
      String text = list == null ? "" : new String(list.readAllBytes(), StandardCharsets.UTF_8);
      text.lines().filter(line -> !line.startsWith("#")).forEach(this::addListed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void addListed(String line) {
    String[] parts = line.split("=", 2);
    for (String text : parts[1].split(" ", -1)) {
      LocalDate date = LocalDate.parse(text);
      years.computeIfAbsent(date.getYear(), year -> new HashMap<>()).put(date, Name.of(parts[0]));
    }
  }

  /** The English names of the country's regions, by their codes. */
  Map<String, String> regions() {
    Map<String, String> names = new TreeMap<>();
    calendar
        .getCalendarHierarchy()
        .getChildren()
        .forEach((id, region) ->
            names.put(
                country + "-" + id.toUpperCase(Locale.ROOT),
                region.getDescription(Locale.ENGLISH)));
    return names;
  }

  String namedRegions() {
    return regions().entrySet().stream()
        .map(entry -> entry.getKey() + " (" + entry.getValue() + ")")
        .collect(Collectors.joining(", "));
  }

  /** Returns null on other days. */
  @Nullable Name nameOf(LocalDate date) {
    return years.computeIfAbsent(date.getYear(), this::ofYear).get(date);
  }

  private Map<LocalDate, Name> ofYear(int year) {
    Map<LocalDate, Name> names = new HashMap<>();
    // The substitute for New Year's Day can lie in the year before.
    for (int near = year; near <= year + 1; near++) {
      for (Holiday holiday : holidays(near)) {
        names.merge(
            holiday.getActualDate(),
            new Name(holiday.getPropertiesKey(), holiday.getDescription(Locale.ENGLISH)),
            (first, other) -> first.equals(SUBSTITUTE) ? other : first);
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
