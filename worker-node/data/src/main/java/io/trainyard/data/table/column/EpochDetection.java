package io.trainyard.data.table.column;

import io.trainyard.data.table.cell.EpochTime;
import io.trainyard.data.table.cell.ValueText;
import java.util.regex.Pattern;

/** Tells times since 1970, as pandas writes them to JSON, from ids, amounts and durations. */
public final class EpochDetection {
  /** The years 1980 to 2099, in seconds. */
  private static final double FIRST = 315_532_800;

  private static final double LAST = 4_102_444_800.0;

  private static final Pattern NAME =
      Pattern.compile(
          "(.* )?("
              + ColumnTypeDetection.DATE_NAME
              + "|time|ts|epoch|unix|unixtime|created|updated|modified|zeit|zeitstempel)"
              + "( (in|s|sec|seconds|ms|millis|us|µs|micros|ns|nanos|utc))*");

  /** Two seconds in nanoseconds look like a day in 2033, and so do the sales to date. */
  private static final Pattern OTHER_NAME =
      Pattern.compile(
          "\\b(ids?|to date|(elapsed|total|cpu|wall|run|response|execution|wait|up) time|duration)\\b");

  private static final Pattern SMALL_UNIT = Pattern.compile(" (ms|millis|us|µs|micros|ns|nanos)$");

  /** Matches a date with an hour, such as 2026032417. */
  private static final Pattern COMPACT_HOUR =
      Pattern.compile("(19|20)\\d\\d(0[1-9]|1[0-2])([0-2]\\d|3[01])([01]\\d|2[0-3])");

  private EpochDetection() {}

  /** Returns whether both the name and the numbers of a column show such times. */
  public static boolean isClear(String name, ColumnProfile profile) {
    if (!profile.areMost(profile.numbers().count()) || !fits(profile)) {
      return false;
    }
    String words = String.join(" ", UninformativeColumns.words(name));
    boolean seconds = profile.numbers().range(false).highest() < LAST;
    return NAME.matcher(words).matches()
        && !OTHER_NAME.matcher(words).find()
        && !(seconds && SMALL_UNIT.matcher(words).find());
  }

  /** Returns whether all numbers can be such times, in one unit. */
  static boolean fits(ColumnProfile profile) {
    NumberProfile range = profile.numbers().range(false);
    return !profile.hasUnit()
        && range.count() > 0
        && profile.numbers().evidence() >= 0
        && EpochTime.seconds(range.lowest()) >= FIRST
        && EpochTime.seconds(range.highest()) < LAST
        && range.highest() / range.lowest() < LAST / FIRST
        && !(isCompactHour(range.lowest()) && isCompactHour(range.highest()));
  }

  private static boolean isCompactHour(double number) {
    return COMPACT_HOUR.matcher(ValueText.of(number, null)).matches();
  }
}
