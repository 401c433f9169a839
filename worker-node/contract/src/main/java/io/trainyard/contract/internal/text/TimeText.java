package io.trainyard.contract.internal.text;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes the values of {@link HyperparameterCatalog#TIME}. */
public final class TimeText {
  /** The run has no time budget. */
  public static final String STANDARD = "standard";

  /** The master replaces this word and {@link #BEST} with a time. */
  public static final String QUICK = "quick";

  public static final String BEST = "best";

  public static final long MAX_SECONDS = 7 * 24 * 3600;

  private static final String NUMBER = "(\\d{1,7}(?:\\.\\d{1,3})?)";
  private static final Pattern TIME =
      Pattern.compile(
          "(?:%1$s(?:h|hours?))?(?:%1$s(?:m|min|minutes?))?(?:%1$s(?:s|sec|seconds?))?"
              .replace("%1$s", " ?" + NUMBER + " ?"));
  private static final List<Integer> UNIT_SECONDS = List.of(3600, 60, 1);

  private TimeText() {}

  /** Returns one spelling for equal times. A number without a unit is refused as ambiguous. */
  public static Optional<String> canonical(String typed) {
    String text = typed.strip().toLowerCase(Locale.ROOT);
    return List.of(QUICK, STANDARD, BEST).contains(text)
        ? Optional.of(text)
        : ofSeconds(parse(text));
  }

  /** Returns a text such as {@code 1h30m}; empty if a budget cannot be so short or long. */
  public static Optional<String> ofSeconds(double exact) {
    long seconds = Math.round(exact);
    if (seconds < 1 || seconds > MAX_SECONDS) {
      return Optional.empty();
    }
    return Optional.of(
        part(seconds / 3600, "h") + part(seconds / 60 % 60, "m") + part(seconds % 60, "s"));
  }

  private static String part(long count, String unit) {
    return count == 0 ? "" : count + unit;
  }

  /** Returns the time among these additional hyperparameters. */
  public static String in(Map<String, Object> values) {
    return values.getOrDefault(HyperparameterCatalog.TIME.key(), STANDARD).toString();
  }

  /** Returns the budget of a run; 0 if it has none. */
  public static long secondsOf(Hyperparameters settings) {
    return seconds(in(settings.additional()));
  }

  /** Returns 0 for a word. */
  public static long seconds(String text) {
    return Math.round(parse(text));
  }

  private static double parse(String text) {
    Matcher parts = TIME.matcher(text);
    double seconds = 0;
    for (int unit = 0; parts.matches() && unit < UNIT_SECONDS.size(); unit++) {
      String count = parts.group(unit + 1);
      seconds += count == null ? 0 : Double.parseDouble(count) * UNIT_SECONDS.get(unit);
    }
    return seconds;
  }
}
