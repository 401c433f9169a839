package io.trainyard.desktop.text;

import io.trainyard.contract.internal.text.NumberFormats;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Optional;
import java.util.regex.Pattern;

/** Adds the window's formats of times to those of numbers. Thread-safe. */
public final class LocalFormats extends NumberFormats {
  /** The text for a missing value. */
  public static final String NONE = "–";

  private static final double SMALL_LOSS = 0.01;
  private static final int MAX_DECIMALS = 6;
  private static final int MAX_MINUTES = 90;

  private final Translations texts;

  LocalFormats(Translations texts) {
    super(texts.locale());
    this.texts = texts;
  }

  /** NaN and infinity become a dash. */
  @Override
  public String fixed(double number, int decimals) {
    return Double.isFinite(number) ? super.fixed(number, decimals) : NONE;
  }

  /** Is short, for key figures: three decimals, one from 10 on, or two digits after the zeros. */
  @Override
  public String loss(double loss) {
    double size = Math.abs(loss);
    if (size > 0 && size < SMALL_LOSS) {
      int zeros = -1 - (int) Math.floor(Math.log10(size));
      return fixed(loss, Math.min(MAX_DECIMALS, zeros + 2));
    }
    return fixed(loss, size < 10 ? 3 : 1);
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

  /** Returns a typed number with a decimal point and without groups; empty if it is none. */
  public Optional<String> readNumber(String typed) {
    String separator = integer(1000).substring(1, 2);
    boolean grouped =
        typed.matches(
            "-?[1-9]\\d{0,2}(%1$s\\d{3})+((?!%1$s)[.,]\\d+)?".formatted(Pattern.quote(separator)));
    String plain = (grouped ? typed.replace(separator, "") : typed).replace(',', '.');
    return Optional.of(plain).filter(text -> text.matches("-?\\d+(\\.\\d+)?"));
  }
}
