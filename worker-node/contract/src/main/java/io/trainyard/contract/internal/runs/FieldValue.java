package io.trainyard.contract.internal.runs;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A value in the form in which it is compared. A script's settings are texts, so a text that spells
 * a number counts as that number: "1e-3" equals "0.001". Numbers come before texts.
 *
 * @param number NaN for a text
 * @param text empty for a number
 */
public record FieldValue(double number, String text) implements Comparable<FieldValue> {
  private static final Pattern NUMERAL =
      Pattern.compile("[-+]?(\\d++\\.?+\\d*+|\\.\\d++)([eE][-+]?\\d++)?");

  /** Returns null for null and NaN, which both count as missing. */
  public static @Nullable FieldValue of(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      // Adding 0 turns -0.0 into 0.0.
      case Double number -> number.isNaN() ? null : new FieldValue(number + 0.0, "");
      case List<?> parts -> of(String.join(", ", parts.stream().map(String::valueOf).toList()));
      case Instant time -> new FieldValue((double) time.toEpochMilli(), "");
      default -> {
        String text = value.toString();
        yield NUMERAL.matcher(text).matches()
            ? of(Double.valueOf(text))
            : new FieldValue(Double.NaN, text);
      }
    };
  }

  /** Missing values come last in both directions. */
  public static Comparator<@Nullable FieldValue> order(boolean descending) {
    Comparator<FieldValue> rising = Comparator.naturalOrder();
    return Comparator.nullsLast(descending ? rising.reversed() : rising);
  }

  public boolean isNumber() {
    return !Double.isNaN(number);
  }

  @Override
  public int compareTo(FieldValue other) {
    int byNumber = Double.compare(number, other.number);
    return byNumber != 0 ? byNumber : text.compareToIgnoreCase(other.text);
  }
}
