package io.trainyard.data.table.cell;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Locale;
import java.util.Set;

/**
 * Parses dates, with or without a time. A year of four digits that comes first, names of months,
 * the days that spreadsheets count and times since 1970 are understood in any column; only the
 * order of numbers such as 3/4/2026 must be known.
 */
public final class DateCells {
  private static final int MIN_LENGTH = 5;
  private static final int MAX_LENGTH = 50;
  private static final long DAY = 24 * 60 * 60;
  private static final int FIELDS = 3;

  /** The day 0 of spreadsheets, 1899-12-30, in days since 1970. */
  private static final long SPREADSHEET_DAY_ZERO = -25_569;

  /** A number of this many digits counts days; these are the years from 1927 to 2173. */
  private static final int DAY_COUNT_LENGTH = 5;

  /** With fewer than eight decimals, a fraction of a second is only an error of rounding. */
  private static final int MILLISECOND_COUNT_LENGTH = DAY_COUNT_LENGTH + 9;

  /** Length of a date such as 20260324. */
  private static final int COMPACT_LENGTH = 8;

  /** Two digits mean a year from 1970 to 2069. */
  private static final int CENTURY_CHANGE = 70;

  private static final Set<String> WEEKDAYS =
      Set.of(
          """
          mon tue tues wed thu thur thurs fri sat sun monday tuesday wednesday thursday
          friday saturday sunday mo di mi do fr sa so 月 火 水 木 金 土 日 월 화 수 목 금 토 일
          """
              .strip()
              .split("\\s", -1));

  private final CharSequence text;
  private final boolean monthFirst;
  private final int[] fields = new int[FIELDS];
  private final int[] lengths = new int[FIELDS];
  private int nameAt = -1;
  private int at;

  private DateCells(CharSequence text, boolean monthFirst) {
    this.text = text;
    this.monthFirst = monthFirst;
  }

  /** Returns seconds since 1970 in UTC, or NaN if the text is no date. */
  public static double parseDate(CharSequence written, boolean monthFirst) {
    if (written.length() < MIN_LENGTH || written.length() > MAX_LENGTH) {
      return Double.NaN;
    }
    CharSequence text = PlainCharacters.of(written);
    double date = isDayCount(text) ? parseDayCount(text) : new DateCells(text, monthFirst).parse();
    return Double.isNaN(date) ? EpochTime.parse(text) : date;
  }

  /** Whether the text is a day of a spreadsheet, such as 46105, maybe with a time as 46105.75. */
  private static boolean isDayCount(CharSequence text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean mark = i == DAY_COUNT_LENGTH && (c == '.' || c == ',');
      if (!mark && !NumberCells.isDigit(c)) {
        return false;
      }
    }
    return text.charAt(0) != '0'
        && (text.length() == DAY_COUNT_LENGTH
            || !NumberCells.isDigit(text.charAt(DAY_COUNT_LENGTH)));
  }

  private static double parseDayCount(CharSequence text) {
    double days = Double.parseDouble(text.toString().replace(',', '.'));
    double perSecond = text.length() < MILLISECOND_COUNT_LENGTH ? 1 : 1000;
    return Math.round(days * DAY * perSecond) / perSecond + SPREADSHEET_DAY_ZERO * DAY;
  }

  /** Returns seconds since midnight, or NaN if the text is no time of a day. */
  public static double parseTime(CharSequence text) {
    return text.length() > MAX_LENGTH
        ? Double.NaN
        : TimeOfDayParser.parse(PlainCharacters.of(text), 0);
  }

  private double parse() {
    skipWeekday();
    int count = 0;
    while (count < FIELDS && readField(count)) {
      count++;
      boolean compact = lengths[0] == COMPACT_LENGTH;
      if (!skipSeparator(compact ? FIELDS : count) || compact) {
        break;
      }
    }
    double day =
        lengths[0] == COMPACT_LENGTH
            ? compactDay()
            : count == FIELDS ? fullDay() : monthStart(count);
    skipWeekdayInParentheses();
    if (Double.isNaN(day) || at == text.length()) {
      return day * DAY;
    }
    return day * DAY + TimeOfDayParser.parse(text, at);
  }

  private void skipWeekday() {
    int end = endOfWord(text, 0);
    if (end > 1
        && WEEKDAYS.contains(text.subSequence(0, end).toString().toLowerCase(Locale.ROOT))) {
      at = end;
      var _ = skipSeparator(0);
    }
  }

  /** A Japanese date can end with its weekday, as in 2026/3/24(火). */
  private void skipWeekdayInParentheses() {
    int end = at;
    while (end < text.length() && text.charAt(end) != ')') {
      end++;
    }
    if (end < text.length()
        && text.charAt(at) == '('
        && WEEKDAYS.contains(text.subSequence(at + 1, end).toString().toLowerCase(Locale.ROOT))) {
      at = end + 1;
      var _ = skipSeparator(FIELDS);
    }
  }

  /** Reads a number or the name of a month. */
  private boolean readField(int field) {
    int start = at;
    int number = 0;
    while (at < text.length() && at - start < 9 && NumberCells.isDigit(text.charAt(at))) {
      number = number * 10 + text.charAt(at++) - '0';
    }
    if (at == start) {
      at = endOfWord(text, at);
      number = MonthNames.find(text.subSequence(start, at).toString());
      if (number == 0 || nameAt >= 0) {
        return false;
      }
      nameAt = field;
    }
    fields[field] = number;
    lengths[field] = nameAt == field ? 0 : at - start;
    return lengths[field] <= 4 || (field == 0 && lengths[field] == COMPACT_LENGTH);
  }

  /**
   * Between a date and a time, which may follow the last field, stands a blank or a T. Korean and
   * Hungarian dates end with a point.
   */
  private boolean skipSeparator(int fieldsRead) {
    int start = at;
    String allowed = fieldsRead == FIELDS ? " ,.T日일" : " ,.-/_年月년월";
    while (at < text.length() && allowed.indexOf(text.charAt(at)) >= 0) {
      at++;
    }
    return at > start;
  }

  private double compactDay() {
    return dayOf(fields[0] / 10_000, fields[0] / 100 % 100, fields[0] % 100);
  }

  private double fullDay() {
    if (nameAt >= 0) {
      int first = nameAt == 0 ? 1 : 0;
      int second = nameAt == 2 ? 1 : 2;
      return lengths[first] == 4
          ? dayOf(fields[first], fields[nameAt], fields[second])
          : dayOf(year(second), fields[nameAt], fields[first]);
    }
    if (lengths[0] == 4) {
      return dayOf(fields[0], fields[1], fields[2]);
    }
    return monthFirst ? dayOf(year(2), fields[0], fields[1]) : dayOf(year(2), fields[1], fields[0]);
  }

  /** A month with a year, such as 2026-03, 03/2026 or Mar 2026. */
  private double monthStart(int count) {
    if (count != 2) {
      return Double.NaN;
    }
    int yearAt = nameAt >= 0 ? 1 - nameAt : lengths[0] == 4 ? 0 : 1;
    return nameAt < 0 && lengths[yearAt] != 4
        ? Double.NaN
        : dayOf(year(yearAt), fields[1 - yearAt], 1);
  }

  /** Returns -1 if the field has neither two nor four digits. */
  private int year(int field) {
    int number = fields[field];
    return switch (lengths[field]) {
      case 4 -> number;
      case 2 -> number < CENTURY_CHANGE ? 2000 + number : 1900 + number;
      default -> -1;
    };
  }

  private static double dayOf(int year, int month, int day) {
    boolean valid =
        year >= 1000
            && month >= 1
            && month <= 12
            && day >= 1
            && day <= YearMonth.of(year, month).lengthOfMonth();
    return valid ? LocalDate.of(year, month, day).toEpochDay() : Double.NaN;
  }

  static int endOfWord(CharSequence text, int from) {
    int end = from;
    while (end < text.length() && Character.isLetter(text.charAt(end))) {
      end++;
    }
    return end;
  }
}
