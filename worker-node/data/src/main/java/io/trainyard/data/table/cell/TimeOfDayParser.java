package io.trainyard.data.table.cell;

import java.util.Locale;

/**
 * Parses a time such as {@code 17:30}, {@code 5:30 PM}, {@code 오후 5:30} or {@code
 * 17:30:15.250+01:00}, up to the end of the text.
 */
final class TimeOfDayParser {
  private static final int MINUTE = 60;
  private static final int HOUR = 60 * MINUTE;

  private final CharSequence text;
  private int at;

  private TimeOfDayParser(CharSequence text, int from) {
    this.text = text;
    this.at = from;
  }

  /** Returns seconds since midnight in UTC, or NaN if the text is no time. */
  static double parse(CharSequence text, int from) {
    return new TimeOfDayParser(text, from).parse();
  }

  private double parse() {
    int start = at;
    at = DateCells.endOfWord(text, at);
    int wordEnd = at;
    while (at > start && take(' ')) {
      // Korean and Japanese write the half of the day first.
    }
    int hours = number(5);
    if (hours < 0 || !take(':')) {
      return Double.NaN;
    }
    int minutes = number(2);
    double seconds = take(':') ? seconds() : 0;
    if (minutes < 0 || minutes >= MINUTE || !(seconds >= 0 && seconds < MINUTE + 1)) {
      return Double.NaN;
    }
    String half = text.subSequence(start, wordEnd).toString();
    double offset = offset(half + text.subSequence(at, text.length()).toString().strip(), hours);
    return hours * HOUR + minutes * MINUTE + seconds + offset;
  }

  private double seconds() {
    double whole = number(2);
    if (!take('.') && !take(',')) {
      return whole;
    }
    double unit = 0.1;
    for (int digit = number(1); digit >= 0; digit = number(1)) {
      whole += digit * unit;
      unit /= 10;
    }
    return whole;
  }

  /** Returns the seconds that AM, PM or a time zone add, or NaN if the rest is neither. */
  private static double offset(String rest, int hours) {
    String word = rest.toLowerCase(Locale.ROOT).replace(".", "");
    return switch (word) {
      case "", "z", "utc", "gmt", "uhr" -> 0;
      case "am", "오전", "午前", "上午" -> hours == 12 ? -12 * HOUR : hours < 12 ? 0 : Double.NaN;
      case "pm", "오후", "午後", "下午" -> hours < 12 ? 12 * HOUR : hours == 12 ? 0 : Double.NaN;
      default -> zone(word.startsWith("utc") || word.startsWith("gmt") ? word.substring(3) : word);
    };
  }

  /** A zone such as {@code +01:00}, {@code -0530} or {@code +02:00[Europe/Berlin]}. */
  private static double zone(String text) {
    String zone = text.contains("[") ? text.substring(0, text.indexOf('[')) : text;
    if (!zone.matches("[+-]\\d{2}(:?\\d{2})?")) {
      return Double.NaN;
    }
    String digits = zone.substring(1).replace(":", "");
    int seconds = Integer.parseInt(digits.substring(0, 2)) * HOUR;
    seconds += digits.length() > 2 ? Integer.parseInt(digits.substring(2)) * MINUTE : 0;
    return zone.charAt(0) == '+' ? -seconds : seconds;
  }

  /** Returns the next number of at most so many digits, or -1 if there is none. */
  private int number(int maxDigits) {
    int start = at;
    int number = 0;
    while (at < text.length() && at - start < maxDigits && NumberCells.isDigit(text.charAt(at))) {
      number = number * 10 + text.charAt(at++) - '0';
    }
    return at == start ? -1 : number;
  }

  private boolean take(char c) {
    boolean there = at < text.length() && text.charAt(at) == c;
    at += there ? 1 : 0;
    return there;
  }
}
