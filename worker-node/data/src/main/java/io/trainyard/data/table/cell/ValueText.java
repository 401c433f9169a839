package io.trainyard.data.table.cell;

import io.trainyard.contract.dataset.NumericColumnFormat;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Writes the number of a cell so that a parser for the same column reads it again. */
public final class ValueText {
  private static final long DAY = 24 * 60 * 60;
  private static final double LARGEST_WHOLE = 1e15;

  private ValueText() {}

  /** Returns a number without an exponent, a date with the year first, or a time. */
  public static String of(double value, @Nullable NumericColumnFormat syntax) {
    if (syntax != null && syntax.isDate()) {
      LocalDateTime time =
          LocalDateTime.ofInstant(Instant.ofEpochMilli(Math.round(value * 1000)), ZoneOffset.UTC);
      return value % DAY == 0 ? time.toLocalDate().toString() : time.toString();
    }
    if (syntax == NumericColumnFormat.TIME && value >= 0 && value < DAY) {
      return LocalTime.MIDNIGHT.plus(Math.round(value * 1000), ChronoUnit.MILLIS).toString();
    }
    return value == Math.rint(value) && Math.abs(value) < LARGEST_WHOLE
        ? String.valueOf((long) value)
        : new BigDecimal(Double.toString(value)).toPlainString();
  }
}
