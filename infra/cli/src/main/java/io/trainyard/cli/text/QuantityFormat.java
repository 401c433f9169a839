package io.trainyard.cli.text;

import static io.trainyard.contract.internal.text.NumberFormats.ENGLISH;

import io.trainyard.contract.internal.text.NumberFormats;
import java.time.Duration;
import java.util.Locale;

/** The {@link NumberFormats} of the command line, which always prints English. */
public final class QuantityFormat {
  private QuantityFormat() {}

  public static String bytes(long bytes) {
    return ENGLISH.bytes(bytes);
  }

  public static String count(long number) {
    return ENGLISH.integer(number);
  }

  /** Adds a noun whose plural ends in s: {@code 1 epoch}, {@code 1,234 epochs}. */
  public static String count(long number, String noun) {
    return count(number) + " " + noun + (number == 1 ? "" : "s");
  }

  /** Shows a fraction from 0 to 1: {@code 98.71 %}. */
  public static String percent(double fraction) {
    return ENGLISH.percent(fraction, 2);
  }

  public static String loss(double loss) {
    return ENGLISH.loss(loss);
  }

  public static String rate(double imagesPerSecond) {
    return count(Math.round(imagesPerSecond)) + " items/s";
  }

  public static String seconds(double seconds) {
    return ENGLISH.seconds(seconds);
  }

  /** Shows a remaining time: {@code 0:12} or {@code 1:02:03}. */
  public static String clock(Duration time) {
    return time.toHours() > 0
        ? String.format(
            Locale.ROOT, "%d:%02d:%02d", time.toHours(), time.toMinutesPart(), time.toSecondsPart())
        : String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart());
  }

  public static String number(double number) {
    return ENGLISH.shortest(number);
  }
}
