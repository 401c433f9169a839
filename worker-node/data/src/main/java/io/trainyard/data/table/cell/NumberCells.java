package io.trainyard.data.table.cell;

import java.util.stream.DoubleStream;

/**
 * Parses numbers as programs and people write them: {@code 1234.5}, {@code 1,234.50 €}, {@code
 * 1.234,5}, {@code 1 234}, {@code 12 %} or {@code 1.5e-3}.
 */
public final class NumberCells {
  /** So many digits fit a double exactly, and so do the powers of ten that divide them. */
  private static final int EXACT_DIGITS = 15;

  private static final double[] POWERS_OF_TEN =
      DoubleStream.iterate(1, power -> 10 * power).limit(EXACT_DIGITS + 1).toArray();

  private NumberCells() {}

  /**
   * Returns NaN if the text is no finite number.
   *
   * @param decimalComma whether a comma separates the decimals and points group the thousands
   */
  public static double parse(CharSequence text, boolean decimalComma) {
    char mark = decimalComma ? ',' : '.';
    int length = text.length();
    boolean negative = length > 0 && text.charAt(0) == '-';
    long number = 0;
    int digits = 0;
    int wholeDigits = -1;
    for (int i = negative ? 1 : 0; i < length; i++) {
      char c = text.charAt(i);
      if (c >= '0' && c <= '9') {
        number = number * 10 + (c - '0');
        digits++;
      } else if (c == mark && wholeDigits < 0) {
        wholeDigits = digits;
      } else {
        return DecoratedNumber.parse(text, mark);
      }
    }
    if (digits == 0 || digits > EXACT_DIGITS) {
      return DecoratedNumber.parse(text, mark);
    }
    double value = wholeDigits < 0 ? number : number / POWERS_OF_TEN[digits - wholeDigits];
    return negative ? -value : value;
  }

  /**
   * Returns what stands beside the number, such as {@code €} or {@code kg}; empty if nothing does.
   */
  public static String unit(CharSequence text) {
    int first = text.length() > 1 && text.charAt(0) == '-' ? 1 : 0;
    boolean plain = isDigit(text.charAt(first)) && isDigit(text.charAt(text.length() - 1));
    return plain ? "" : DecoratedNumber.unit(text);
  }

  static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }
}
