package io.trainyard.cli.text;

import io.trainyard.localcluster.ByteSize;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;

/** Formats numbers with their units, independently of the locale. */
public final class QuantityFormat {
  private QuantityFormat() {}

  public static String bytes(long bytes) {
    return ByteSize.text(bytes);
  }

  /** With thousands separators: {@code 1,234}. */
  public static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  /** With a noun whose plural ends in s: {@code 1 epoch}, {@code 1,234 epochs}. */
  public static String count(long number, String noun) {
    return count(number) + " " + noun + (number == 1 ? "" : "s");
  }

  /** A share of 0 to 1: {@code 98.71 %}. */
  public static String percent(double share) {
    return String.format(Locale.ROOT, "%.2f %%", share * 100);
  }

  public static String loss(double loss) {
    return String.format(Locale.ROOT, "%.4f", loss);
  }

  public static String rate(double imagesPerSecond) {
    return count(Math.round(imagesPerSecond)) + " items/s";
  }

  /** {@code 4.2 s}, {@code 1 min 05 s}, {@code 2 h 03 min}. */
  public static String seconds(double seconds) {
    if (seconds < 59.95) {
      return String.format(Locale.ROOT, "%.1f s", seconds);
    }
    long whole = Math.round(seconds);
    if (whole < 3600) {
      return String.format(Locale.ROOT, "%d min %02d s", whole / 60, whole % 60);
    }
    return String.format(Locale.ROOT, "%d h %02d min", whole / 3600, whole / 60 % 60);
  }

  /** {@code 0:12}, {@code 1:02:03}. */
  public static String clock(Duration time) {
    return time.toHours() > 0
        ? String.format(
            Locale.ROOT, "%d:%02d:%02d", time.toHours(), time.toMinutesPart(), time.toSecondsPart())
        : String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart());
  }

  /** Without trailing zeros or an exponent. */
  public static String number(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }
}
