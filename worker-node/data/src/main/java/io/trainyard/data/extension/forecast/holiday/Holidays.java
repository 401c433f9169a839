package io.trainyard.data.extension.forecast.holiday;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.internal.text.HolidayOption;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.NamingNotes;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The holidays of a forecast. The user's own dates go before those of the calendar. Immutable. */
public final class Holidays {
  /** See {@link SeriesReading#calendarEdition}. The first was Jollyday alone. */
  public static final int EDITION = 2;

  private static final int NAMED = 30;
  private static final String NO_HOLIDAY = "none";

  private final HolidayOption asked;
  private final String code;
  private final @Nullable PublicHolidays calendar;
  private final Map<LocalDate, String> own = new HashMap<>();

  Holidays(String option, boolean corrected) {
    asked = HolidayOption.of(option);
    // Jollyday's GB has only the days that its four countries share, and so not Easter Monday.
    code = corrected && asked.calendar().equals("GB") ? "GB-ENG" : asked.calendar();
    calendar =
        code.isEmpty() && !asked.dates().isEmpty() ? null : PublicHolidays.of(code, corrected);
    asked.dates().forEach(this::addOwn);
  }

  /**
   * Returns empty if none were asked for. Throws INVALID_DATASET for an unknown calendar or a wrong
   * date.
   */
  public static Optional<Holidays> of(ForecastSource source) {
    boolean corrected = source.reading() != null && source.reading().calendarEdition() != null;
    return Optional.ofNullable(source.holidays()).map(option -> new Holidays(option, corrected));
  }

  private void addOwn(String entry) {
    String[] parts = entry.split("=", 2);
    String name = parts.length == 1 || parts[1].isBlank() ? "Holiday" : parts[1].strip();
    try {
      own.put(LocalDate.parse(parts[0].strip()), name);
    } catch (DateTimeParseException e) {
      throw DatasetErrors.invalidOption(
          "holidays", ReasonCode.FORECAST_HOLIDAY_DATE, Words.printable(entry));
    }
  }

  /** What the holiday is called in every year; null on other days. */
  public @Nullable String nameOf(LocalDate date) {
    return find(date).map(PublicHolidays.Name::key).orElse(null);
  }

  private Optional<PublicHolidays.Name> find(LocalDate date) {
    String name = own.get(date);
    if (name == null) {
      return Optional.ofNullable(calendar).map(holidays -> holidays.nameOf(date));
    }
    return name.equalsIgnoreCase(NO_HOLIDAY)
        ? Optional.empty()
        : Optional.of(PublicHolidays.Name.of(name));
  }

  /** The English names of the country's regions, by their codes. */
  public Map<String, String> regions() {
    return calendar == null ? Map.of() : calendar.regions();
  }

  /** See {@link SeriesPreview#clauses}. */
  public List<CodedReason> clauses() {
    List<CodedReason> all = new ArrayList<>();
    if (calendar != null) {
      all.add(new CodedReason("HOLIDAYS", List.of(code)));
    }
    if (!own.isEmpty()) {
      all.add(new CodedReason("OWN_HOLIDAYS", List.of(own.size())));
    }
    return all;
  }

  /** Lists a whole year, so that a person sees what is missing. */
  public List<String> notes(LocalDate from) {
    List<String> days =
        from.datesUntil(from.plusYears(1))
            .flatMap(
                date -> find(date).map(name -> date + " " + Words.printable(name.text())).stream())
            .toList();
    List<String> notes = new ArrayList<>();
    notes.add(
        NamingNotes.of(ImportNote.FORECAST_HOLIDAYS, days, NAMED)
            .orElseGet(ImportNote.FORECAST_NO_HOLIDAYS::sentence));
    if (calendar != null && !regions().isEmpty() && asked.calendar().equals(asked.country())) {
      notes.add(ImportNote.FORECAST_REGIONS.sentence(code, calendar.namedRegions()));
    }
    return notes;
  }
}
