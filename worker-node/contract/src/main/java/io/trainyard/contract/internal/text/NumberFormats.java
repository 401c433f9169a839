package io.trainyard.contract.internal.text;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.Score;
import java.math.BigDecimal;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;

/** Formats numbers with their units in one language, for all clients. Immutable. */
public class NumberFormats {
  public static final NumberFormats ENGLISH = new NumberFormats(Locale.ENGLISH);

  private static final List<String> BYTE_UNITS = List.of("kB", "MB", "GB", "TB", "PB", "EB");

  private final Locale locale;

  public NumberFormats(Locale locale) {
    this.locale = locale;
  }

  /** Groups the thousands: "1,234". */
  public String integer(long number) {
    return String.format(locale, "%,d", number);
  }

  public String fixed(double number, int decimals) {
    return String.format(locale, "%,." + decimals + "f", number);
  }

  /** Shows all digits of a number such as a learning rate, without an exponent. */
  public String shortest(double number) {
    return withDecimalSign(BigDecimal.valueOf(number).stripTrailingZeros().toPlainString());
  }

  /** Shows a value in the unit of a label with all whole digits, and at least four digits. */
  public String amount(double value) {
    return Math.abs(value) >= 1000 || !Double.isFinite(value)
        ? fixed(value, 0)
        : withDecimalSign(Words.number(value, 4));
  }

  /** Replaces the decimal point in a number whose thousands are not grouped. */
  public String withDecimalSign(String number) {
    return number.replace('.', DecimalFormatSymbols.getInstance(locale).getDecimalSeparator());
  }

  /** Shows a fraction from 0 to 1 as a whole percentage: "99 %". */
  public String percent(double fraction) {
    return integer(Math.round(100 * fraction)) + " %";
  }

  public String percent(double fraction, int decimals) {
    return fixed(100 * fraction, decimals) + " %";
  }

  public String loss(double loss) {
    return String.format(locale, "%.4f", loss);
  }

  /** Shows a measured score: "98.71 %" for an accuracy, "12,412" for an error. */
  public String score(Score score) {
    return switch (score.metric()) {
      case ACCURACY, F1, MAP50 -> percent(score.value(), 2);
      case LOSS -> loss(score.value());
      case ERROR -> amount(score.value());
    };
  }

  /** Uses decimal units and about three digits: "54.9 MB". */
  public String bytes(long bytes) {
    if (bytes < 1000) {
      return bytes + " B";
    }
    double value = bytes;
    int unit = -1;
    while (value >= 999.5) {
      value /= 1000;
      unit++;
    }
    return fixed(value, value < 99.95 ? 1 : 0) + " " + BYTE_UNITS.get(unit);
  }

  /** Shows a measured time: "4.2 s", "1 min 05 s" or "2 h 03 min". */
  public String seconds(double seconds) {
    if (seconds < 59.95) {
      return fixed(seconds, 1) + " s";
    }
    long whole = Math.round(seconds);
    return whole < 3600
        ? String.format(locale, "%d min %02d s", whole / 60, whole % 60)
        : String.format(locale, "%d h %02d min", whole / 3600, whole / 60 % 60);
  }
}
