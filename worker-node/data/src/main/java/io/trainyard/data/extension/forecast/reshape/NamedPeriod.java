package io.trainyard.data.extension.forecast.reshape;

import io.trainyard.data.table.cell.MonthNames;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A period as offices and agencies name it, such as 2024-W01, KW 1/24, 2024M01 or 1Q24. */
record NamedPeriod(Length length, LocalDate start) {
  private static final int LONGEST = 30;
  private static final Pattern YEAR = Pattern.compile("(1[5-9]|20)\\d\\d");
  private static final Pattern ORDINAL = Pattern.compile("(?<=\\d)(st|nd|rd|th)\\b");

  /** Two numbers, with a word before or between them. */
  private static final Pattern NAME =
      Pattern.compile("(\\p{L}*)\\W*(\\d{1,4})([\\W_]*)(\\p{L}*)\\W*(?<!\\d)(\\d{1,4})");

  private static final Pattern MONTH_NAME =
      Pattern.compile("(\\d{4})?\\W*(\\p{L}+)\\W*(\\d{4}|\\d\\d)?");
  private static final Pattern BARE_WEEK =
      Pattern.compile("((?:19|20)\\d\\d)[-/. _]?(\\d\\d?)|(\\d\\d?)[-/. ]((?:19|20)\\d\\d)");

  private static final Pattern WITHOUT_YEAR = Pattern.compile("[^\\d]+|\\D*\\d\\d?\\D*");

  /** The lengths of periods, the shortest first. */
  enum Length {
    WEEK(53, "w|wk|week|cw|kw|woche|kalenderwoche"),
    MONTH(12, "m|month|monat"),
    QUARTER(4, "q|qtr|quarter|quartal|vj|vierteljahr"),
    HALF(2, "h|s|hj|half|halbjahr"),
    YEAR(1, "year");

    private final int inYear;
    private final Pattern words;

    Length(int inYear, String words) {
      this.inYear = inYear;
      this.words = Pattern.compile(words);
    }

    /** Weeks are those of ISO 8601. */
    Optional<NamedPeriod> of(int year, int number) {
      if (year < 1000 || number < 1 || number > inYear) {
        return Optional.empty();
      }
      LocalDate start =
          this == WEEK
              ? LocalDate.of(year, 1, 4).with(DayOfWeek.MONDAY).plusWeeks(number - 1L)
              : LocalDate.of(year, 1 + (number - 1) * 12 / inYear, 1);
      return Optional.of(new NamedPeriod(this, start));
    }
  }

  static Optional<NamedPeriod> of(String cell) {
    if (cell.length() > LONGEST) {
      return Optional.empty();
    }
    String text = ORDINAL.matcher(cell.strip().toLowerCase(Locale.ROOT)).replaceFirst(".");
    Matcher name = NAME.matcher(text);
    Matcher month = MONTH_NAME.matcher(text);
    if (name.matches()) {
      // Every decimal number of a table matches, so this case must be fast.
      return name.group(1).isEmpty() && name.group(4).isEmpty() ? Optional.empty() : numbered(name);
    }
    if (month.matches() && (month.group(1) == null) != (month.group(3) == null)) {
      int year = year(month.group(month.group(1) == null ? 3 : 1));
      return Length.MONTH.of(year, MonthNames.find(month.group(2)));
    }
    return isYear(text) ? Length.YEAR.of(year(text), 1) : Optional.empty();
  }

  /** The year has four digits, or else is the last number, except in 24Q1 and 24-W05. */
  private static Optional<NamedPeriod> numbered(Matcher name) {
    String first = name.group(2);
    String last = name.group(5);
    boolean leads = name.group(1).isEmpty() && !name.group(3).contains(".") && last.length() < 4;
    boolean yearFirst = first.length() == 4 || (first.length() == 2 && leads);
    return Stream.of(Length.values())
        .filter(length -> length.words.matcher(name.group(1) + name.group(4)).matches())
        .findFirst()
        .flatMap(length ->
            length.of(year(yearFirst ? first : last), Integer.parseInt(yearFirst ? last : first)));
  }

  /** Parses a week such as 202413 or 13/2024. Only other cells can show that it is no month. */
  static Optional<NamedPeriod> bareWeek(String cell) {
    Matcher found = BARE_WEEK.matcher(cell.strip());
    if (!found.matches()) {
      return Optional.empty();
    }
    boolean yearFirst = found.group(1) != null;
    return Length.WEEK.of(
        year(found.group(yearFirst ? 1 : 4)), Integer.parseInt(found.group(yearFirst ? 2 : 3)));
  }

  /** Parses a period without a year, such as Jan, M01, Q1, 1. Quartal or KW 5. */
  static Optional<NamedPeriod> withoutYear(String cell) {
    return WITHOUT_YEAR.matcher(cell).matches() ? of(cell + " 2001") : Optional.empty();
  }

  /** Returns whether the cells name enough periods for a year, unlike M1 to M3 or S1 and S2. */
  static boolean fillYear(Stream<String> cells) {
    Set<NamedPeriod> all =
        cells.map(NamedPeriod::withoutYear).flatMap(Optional::stream).collect(Collectors.toSet());
    return all.size() >= (all.stream().allMatch(period -> period.length == Length.QUARTER) ? 4 : 8);
  }

  static boolean isYear(String cell) {
    return YEAR.matcher(cell).matches();
  }

  /** Two digits mean 1970 to 2069, as in dates. */
  private static int year(String digits) {
    int year = Integer.parseInt(digits);
    return digits.length() == 2 ? year + (year < 70 ? 2000 : 1900) : year;
  }
}
