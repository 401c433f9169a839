package io.trainyard.desktop.chart;

import io.trainyard.contract.internal.text.NumberFormats;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/** Short labels for the values of an axis, also for very small ones. */
public final class TickLabel {
  /** Smaller and larger values need an exponent to fit beside an axis. */
  private static final double SMALLEST_PLAIN = 0.001;

  private static final double LARGEST_PLAIN = 1e7;

  private static final int DIGITS = 6;
  private static final int MAX_DECIMALS = 4;

  private TickLabel() {}

  /** Labels a multiple of a step with as many decimals as it takes to tell two ticks apart. */
  static String ofMultiple(double value, double step, boolean percent, Locale locale) {
    NumberFormats numbers = new NumberFormats(locale);
    if (percent) {
      return numbers.percent(value, decimals(100 * step));
    }
    return decimals(step) > MAX_DECIMALS || step >= LARGEST_PLAIN
        ? of(value, locale)
        : numbers.fixed(value, decimals(step));
  }

  private static int decimals(double step) {
    return (int) Math.max(0, -Math.floor(Math.log10(step) + 1e-9));
  }

  /** Shows a measured value with two digits, such as 0.042 or 3.1e-7. */
  public static String brief(double value, Locale locale) {
    return of(new BigDecimal(value, new MathContext(2)).doubleValue(), locale);
  }

  /** Shows the value with a point or comma, such as 0.02, 1000 or 5e-5. */
  static String of(double value, Locale locale) {
    BigDecimal exact = new BigDecimal(value, new MathContext(DIGITS)).stripTrailingZeros();
    String text = exact.toPlainString();
    if (exact.signum() != 0
        && (Math.abs(value) < SMALLEST_PLAIN || Math.abs(value) >= LARGEST_PLAIN)) {
      int exponent = exact.precision() - exact.scale() - 1;
      text = exact.scaleByPowerOfTen(-exponent).toPlainString() + "e" + exponent;
    }
    return new NumberFormats(locale).withDecimalSign(text);
  }
}
