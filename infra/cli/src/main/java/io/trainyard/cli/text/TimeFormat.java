package io.trainyard.cli.text;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats points in time in the time zone of the clock. */
public record TimeFormat(Clock clock) {
  private static final DateTimeFormatter FULL =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

  /** {@code 2026-11-23 21:14:02 (3 min ago)}. */
  public String full(Instant at) {
    return FULL.format(at.atZone(clock.getZone())) + " (" + ago(at) + ")";
  }

  public String time(Instant at) {
    return TIME.format(at.atZone(clock.getZone()));
  }

  /** {@code 3 min ago} or {@code just now}. */
  public String ago(Instant at) {
    boolean isNow = Duration.between(at, clock.instant()).toSeconds() < 2;
    return isNow ? "just now" : age(at) + " ago";
  }

  /** {@code 3 min}, in the largest suitable unit. */
  public String age(Instant at) {
    Duration age = Duration.between(at, clock.instant());
    if (age.toMinutes() < 1) {
      return Math.max(0, age.toSeconds()) + " s";
    }
    if (age.toHours() < 1) {
      return age.toMinutes() + " min";
    }
    return age.toDays() < 2 ? age.toHours() + " h" : age.toDays() + " days";
  }
}
