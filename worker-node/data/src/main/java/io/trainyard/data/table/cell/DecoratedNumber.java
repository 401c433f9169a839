package io.trainyard.data.table.cell;

import java.util.Set;
import org.apache.commons.lang3.StringUtils;

/** A number with a unit, a currency, thousands marks or an exponent. */
final class DecoratedNumber {
  private static final int MAX_LENGTH = 60;
  private static final String GROUP_MARKS = " '\u2019";
  private static final String MINUS = "-\u2010\u2011\u2212\u2013";
  static final Set<String> CURRENCIES =
      Set.of(
          "", "EUR", "USD", "GBP", "CHF", "JPY", "CNY", "INR", "SEK", "NOK", "DKK", "PLN", "CZK",
          "HUF", "BRL", "CAD", "AUD", "Fr.", "SFr.", "kr", "kr.", "zł", "Kč", "Ft", "Rs", "Rs.",
          "R$", "US$", "KRW", "円", "元", "원");
  static final Set<String> UNITS =
      Set.of(
          "%",
          "‰", "°", "°C", "°F", "kg", "g", "mg", "t", "lb", "lbs", "oz", "km", "m", "cm", "mm",
          "mi", "ft", "in", "m²", "l", "L", "ml", "mL", "cl", "h", "min", "s", "ms", "km/h", "mph",
          "kW", "kWh", "W", "V", "Hz", "hp", "bhp", "PS", "cc", "CC", "kmpl");

  private DecoratedNumber() {}

  /** Returns NaN if the text is no finite number. */
  static double parse(CharSequence written, char mark) {
    CharSequence text = PlainCharacters.of(written);
    int start = firstDigit(text);
    if (start < 0 || text.length() > MAX_LENGTH) {
      return Double.NaN;
    }
    int end = afterLastDigit(text);
    if (start == 0 && end == text.length()) {
      return parseDigits(text, mark);
    }
    start -= start > 0 && text.charAt(start - 1) == mark ? 1 : 0;
    end += end < text.length() && text.charAt(end) == mark ? 1 : 0;
    String before = text.subSequence(0, start).toString().strip();
    String after = text.subSequence(end, text.length()).toString().strip();
    String unit = withoutSign(after);
    if (!isCurrency(withoutSign(before)) || !(isCurrency(unit) || UNITS.contains(unit))) {
      return Double.NaN;
    }
    double value = parseDigits(text.subSequence(start, end), mark);
    // The dash in 49,- stands for no cents.
    boolean noCents = text.charAt(end - 1) == mark;
    return isNegative(before, after, noCents) ? -value : value;
  }

  static String unit(CharSequence written) {
    CharSequence text = PlainCharacters.of(written);
    int start = firstDigit(text);
    if (start < 0) {
      return "";
    }
    String before = text.subSequence(0, start).toString().strip();
    String after = text.subSequence(afterLastDigit(text), text.length()).toString().strip();
    // The mark in 49,- € belongs to the number.
    return withoutMarks(withoutSign(before)) + withoutSign(StringUtils.stripStart(after, ".,"));
  }

  private static int firstDigit(CharSequence text) {
    int at = 0;
    while (at < text.length() && !NumberCells.isDigit(text.charAt(at))) {
      at++;
    }
    return at < text.length() ? at : -1;
  }

  private static int afterLastDigit(CharSequence text) {
    int at = text.length();
    while (at > 0 && !NumberCells.isDigit(text.charAt(at - 1))) {
      at--;
    }
    return at;
  }

  /**
   * Accountants write negative numbers in parentheses, with the currency inside or outside, and
   * some programs put the minus last.
   */
  private static boolean isNegative(String before, String after, boolean noCents) {
    boolean parentheses = before.contains("(") && after.contains(")");
    return parentheses
        || StringUtils.containsAny(before, MINUS)
        || (!noCents && StringUtils.containsAny(after, MINUS));
  }

  private static String withoutSign(String text) {
    return StringUtils.replaceChars(text, MINUS + "+()", "").strip();
  }

  private static String withoutMarks(String text) {
    return text.equals(".") || text.equals(",") ? "" : text;
  }

  static boolean isCurrency(String text) {
    return CURRENCIES.contains(text)
        || (text.length() == 1 && Character.getType(text.charAt(0)) == Character.CURRENCY_SYMBOL);
  }

  /** Removes the marks between groups of digits, and rejects groups that are none. */
  private static double parseDigits(CharSequence text, char mark) {
    StringBuilder plain = new StringBuilder(text.length());
    char groupMark = 0;
    int run = 0;
    boolean decimals = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (NumberCells.isDigit(c)) {
        plain.append(c);
        run++;
      } else if (c == mark && !decimals && (groupMark == 0 || run == 3)) {
        plain.append('.');
        decimals = true;
      } else if (!decimals && isGroupMark(c, mark) && isGroup(plain, run, groupMark, c)) {
        groupMark = c;
        run = 0;
      } else if ((c == 'e' || c == 'E') && (groupMark == 0 || decimals)) {
        return toFinite(plain.append(text, i, text.length()));
      } else {
        return Double.NaN;
      }
    }
    return groupMark != 0 && !decimals && run != 3 ? Double.NaN : toFinite(plain);
  }

  private static boolean isGroupMark(char c, char decimalMark) {
    return c == (decimalMark == '.' ? ',' : '.') || GROUP_MARKS.indexOf(c) >= 0;
  }

  /** The first group has one to three digits; India also writes groups of two. */
  private static boolean isGroup(CharSequence digits, int run, char groupMark, char c) {
    return groupMark == 0
        ? run >= 1 && run <= 3 && digits.charAt(0) != '0'
        : c == groupMark && (run == 2 || run == 3);
  }

  private static double toFinite(CharSequence number) {
    try {
      double value = Double.parseDouble(number.toString());
      return Double.isInfinite(value) ? Double.NaN : value;
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
  }
}
