package io.trainyard.data.table;

import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;

/** Computes the inputs that a numeric column gives besides its own number. */
public final class DerivedValues {
  /** This lies in the year 0. Earlier dates count as this one. */
  public static final long EARLIEST_SECONDS = -719_468L * 24 * 60 * 60;

  /** This lies in the year 9999. Later dates count as this one. */
  public static final long LATEST_SECONDS = 253_402_300_799L;

  private DerivedValues() {}

  static List<DerivedInput> partsOf(NumericColumnFormat syntax) {
    return syntax.isDate()
        ? List.of(DerivedInput.HOUR, DerivedInput.WEEKDAY, DerivedInput.DAY, DerivedInput.MONTH)
        : List.of();
  }

  /**
   * Returns the value before it is standardised.
   *
   * @param filled the number of the cell, or that for its gap
   */
  static int of(DerivedInput input, double filled, boolean gap) {
    return switch (input) {
      case GAP -> gap ? 1 : 0;
      case HOUR -> moment(filled).getHour();
      case WEEKDAY -> moment(filled).getDayOfWeek().getValue();
      case DAY -> moment(filled).getDayOfMonth();
      case MONTH -> moment(filled).getMonthValue();
    };
  }

  private static LocalDateTime moment(double seconds) {
    // Rounds as the ONNX graph does.
    double since = Math.max(EARLIEST_SECONDS, Math.min(LATEST_SECONDS, seconds)) - EARLIEST_SECONDS;
    return LocalDateTime.ofEpochSecond((long) since + EARLIEST_SECONDS, 0, ZoneOffset.UTC);
  }
}
