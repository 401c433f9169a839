package io.trainyard.desktop.text;

import io.trainyard.contract.codec.Words;
import java.math.BigDecimal;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;

/** Formats numbers, times and sizes in one language. Thread-safe. */
public record LocalFormats(Translations texts) {
  /** The text for a missing value. */
  public static final String NONE = "–";

  private static final long KILO = 1000;
  private static final long MEGA = KILO * KILO;
  private static final long GIGA = KILO * MEGA;

  private static final double SMALL_LOSS = 0.01;
  private static final int MAX_DECIMALS = 6;
  private static final int MAX_MINUTES = 90;

  public String integer(long number) {
    return NumberFormat.getIntegerInstance(texts.locale()).format(number);
  }

  /** With a fixed number of decimals; NaN and infinity become a dash. */
  public String fixed(double number, int digits) {
    if (!Double.isFinite(number)) {
      return NONE;
    }
    NumberFormat format = NumberFormat.getNumberInstance(texts.locale());
    format.setMinimumFractionDigits(digits);
    format.setMaximumFractionDigits(digits);
    return format.format(number);
  }

  /** A loss with three decimals, with one from 10 on, or with two digits after the zeros. */
  public String loss(double loss) {
    double size = Math.abs(loss);
    if (size > 0 && size < SMALL_LOSS) {
      int zeros = -1 - (int) Math.floor(Math.log10(size));
      return fixed(loss, Math.min(MAX_DECIMALS, zeros + 2));
    }
    return fixed(loss, size < 10 ? 3 : 1);
  }

  /** A fraction from 0 to 1 as a percentage without decimals. */
  public String percent(double share) {
    return texts.get("format.percent", integer(Math.round(share * 100)));
  }

  /** All digits of a number, such as a learning rate, in the form that {@link #parse} reads. */
  public String shortest(double number) {
    char point = DecimalFormatSymbols.getInstance(texts.locale()).getDecimalSeparator();
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString().replace('.', point);
  }

  /**
   * Parses user input with a decimal point or comma.
   *
   * @throws NumberFormatException if it is not a number
   */
  public static double parse(String typed) {
    return Double.parseDouble(typed.strip().replace(',', '.'));
  }

  public String millis(double millis) {
    return texts.get("format.millis", fixed(millis, millis < 1 ? 1 : 0));
  }

  public String bytes(long bytes) {
    if (bytes < KILO) {
      return texts.get("format.bytes", integer(bytes));
    } else if (bytes < MEGA) {
      return texts.get("format.kilobytes", integer(bytes / KILO));
    } else if (bytes < GIGA) {
      return texts.get("format.megabytes", fixed(bytes / (double) MEGA, 1));
    }
    return texts.get("format.gigabytes", fixed(bytes / (double) GIGA, 1));
  }

  /** The two largest units of a duration. Something that took less than a second took time, too. */
  public String duration(Duration length) {
    long seconds = Math.max(0, length.toSeconds());
    if (seconds == 0 && !length.isZero()) {
      return texts.get("format.underSecond");
    } else if (seconds < 60) {
      return texts.get("format.seconds", seconds);
    } else if (seconds < 3600) {
      return texts.get("format.minutes", seconds / 60, pad(seconds % 60));
    } else if (seconds < 86_400) {
      return texts.get("format.hours", seconds / 3600, pad(seconds % 3600 / 60));
    }
    return texts.get("format.days", seconds / 86_400, seconds % 86_400 / 3600);
  }

  public String ago(Instant then, Instant now) {
    long seconds = Math.max(0, Duration.between(then, now).toSeconds());
    if (seconds < 5) {
      return texts.get("format.now");
    } else if (seconds < 60) {
      return texts.get("format.secondsAgo", seconds);
    } else if (seconds < 3600) {
      return texts.get("format.minutesAgo", seconds / 60);
    } else if (seconds < 86_400) {
      return texts.get("format.hoursAgo", seconds / 3600);
    }
    return texts.get("format.daysAgo", seconds / 86_400);
  }

  public String time(Instant at) {
    return DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault()).format(at);
  }

  /** The date and the time of the 24-hour clock, which all other times use, too. */
  public String dayAndTime(Instant at) {
    ZonedDateTime here = at.atZone(ZoneId.systemDefault());
    DateTimeFormatter day =
        DateTimeFormatter.ofLocalizedDate(FormatStyle.MEDIUM).withLocale(texts.locale());
    return day.format(here) + ", " + DateTimeFormatter.ofPattern("HH:mm").format(here);
  }

  private static String pad(long number) {
    return number < 10 ? "0" + number : Long.toString(number);
  }

  /** A value in the unit of a label, with all whole digits and at least four. */
  public String amount(double value) {
    return Math.abs(value) >= KILO || !Double.isFinite(value)
        ? fixed(value, 0)
        : shortest(Double.parseDouble(Words.number(value, 4)));
  }

  /** Words an estimated time no more exactly than it is known. */
  public String expected(Duration time) {
    long minutes = Math.round(time.toSeconds() / 60.0);
    if (time.toMinutes() == 0) {
      return texts.get("training.time.short");
    }
    return minutes <= MAX_MINUTES
        ? texts.get(
            "training.time.minutes", minutes <= 10 ? minutes : 5 * Math.round(minutes / 5.0))
        : texts.get("training.time.hours", Math.round(minutes / 60.0));
  }
}
