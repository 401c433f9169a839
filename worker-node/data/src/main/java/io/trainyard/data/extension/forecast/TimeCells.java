package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.table.cell.CellParser;
import java.time.LocalDate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

public final class TimeCells {
  private static final Pattern ZONE =
      Pattern.compile("(?i)(?<=:\\d\\d)([.,]\\d+)? ?(z|(utc|gmt)?[+-]\\d\\d?(:?\\d\\d)?|utc|gmt)$");
  private static final Pattern QUARTER =
      Pattern.compile("(?i)(\\d{4})[ /-]?q([1-4])|q([1-4])[ /-]?(\\d{4})");
  private static final Pattern COMPACT_MONTH = Pattern.compile("(19|20)\\d\\d(0[1-9]|1[0-2])");

  private TimeCells() {}

  /** Gives seconds since 1970, or the plain number if the format is one of numbers. */
  public static CellParser parser(NumericColumnFormat format) {
    CellParser usual = CellParser.of(format);
    if (format.isNumber()) {
      return usual;
    }
    return cell -> {
      if (isCompactMonth(cell)) {
        return startOf(Integer.parseInt(cell, 0, 4, 10), Integer.parseInt(cell, 4, 6, 10));
      }
      // Shops and offices follow the local clock, and midnight in Berlin is not the day before.
      double time = usual.parse(cell.length() > 10 ? ZONE.matcher(cell).replaceFirst("") : cell);
      return Double.isNaN(time) ? quarter(cell) : time;
    };
  }

  /** Plain numbers, such as years, lie within the first days of 1970. */
  static boolean isPlainNumber(double time) {
    return Math.abs(time) < 1e6;
  }

  /** Recognises a month such as 202612, which is followed by 202701. */
  static boolean isCompactMonth(CharSequence cell) {
    return cell.length() == 6 && COMPACT_MONTH.matcher(cell).matches();
  }

  /** The start of a quarter such as 2026 Q1; NaN for anything else. */
  static double quarter(CharSequence cell) {
    Matcher found = QUARTER.matcher(cell);
    if (!found.matches()) {
      return Double.NaN;
    }
    boolean yearFirst = found.group(1) != null;
    int year = Integer.parseInt(found.group(yearFirst ? 1 : 4));
    int quarter = Integer.parseInt(found.group(yearFirst ? 2 : 3));
    return startOf(year, 3 * quarter - 2);
  }

  private static double startOf(int year, int month) {
    return (double) LocalDate.of(year, month, 1).toEpochDay() * TimeStep.DAY_SECONDS;
  }
}
