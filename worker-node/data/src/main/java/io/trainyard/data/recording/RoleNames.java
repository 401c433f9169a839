package io.trainyard.data.recording;

import io.trainyard.data.table.column.IdName;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the name of a column says about its role in a table of recordings. */
public final class RoleNames {
  private static final String UNIT = "(s|sec|secs|seconds|ms|millis|us|ns|utc)?";
  private static final Pattern TIME =
      Pattern.compile(
          "(time|timestamp|datetime|timestep|timepoint|timeindex|date|zeit|zeitstempel|datum)"
              + UNIT);
  private static final Pattern MAYBE_TIME =
      Pattern.compile(
          "(t|ts|ds|.*time|.*timestamp|elapsed|secondselapsed|step|sample|frame|tick|cycle|index|idx"
              + "|seconds?|ms|millis|minute|hour|day|week|month|quarter|year|period|monat|jahr)"
              + UNIT);
  private static final Pattern LABEL = Pattern.compile("(label|class|target|klasse)(id|name)?");
  private static final Pattern MAYBE_LABEL =
      Pattern.compile(
          "(activity|aktivität|gesture|action|state|status|zustand|condition|fault|diagnosis|category"
              + "|.*label|.*class)(id|name|type)?");
  private static final Pattern RECORDING =
      Pattern.compile(
          "(recording|record|series|sequence|trial|segment|instance|case|run|file|take|repetition"
              + "|unit|aufnahme|messung)(name|no|nr|number)?");
  private static final Pattern NUMBERED = Pattern.compile("(.*?)[ _.:-]*\\d+([.,]\\d+)?");

  private RoleNames() {}

  static boolean isTime(String name) {
    return TIME.matcher(plain(name)).matches();
  }

  /** Accepts names such as t, which can also mean a temperature. */
  static boolean mayBeTime(String name) {
    return MAYBE_TIME.matcher(plain(name)).matches();
  }

  static boolean mayNumberRows(String name) {
    return plain(name).matches("index|idx|sample");
  }

  public static boolean isLabel(String name) {
    return LABEL.matcher(plain(name)).matches();
  }

  public static boolean mayBeLabel(String name) {
    return MAYBE_LABEL.matcher(plain(name)).matches();
  }

  static boolean isId(String name) {
    return !NUMBERED.matcher(name).matches()
        && (IdName.of(name) != IdName.OTHER || RECORDING.matcher(plain(name)).matches());
  }

  /** A session or a device is an individual, too, but a person can have several. */
  static boolean isIndividual(String name) {
    IdName kind = IdName.of(name);
    return kind == IdName.INDIVIDUAL || kind == IdName.ID_OF_INDIVIDUAL;
  }

  static boolean isPerson(String name) {
    return isIndividual(name) && !plain(name).matches(".*(session|device).*");
  }

  /** The name before the number, such as x of x_17; null if it does not end with one. */
  static @Nullable String stem(String name) {
    Matcher numbered = NUMBERED.matcher(name);
    return numbered.matches() ? numbered.group(1) : null;
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[(\\[].*|[^\\p{L}\\p{N}]", "");
  }
}
