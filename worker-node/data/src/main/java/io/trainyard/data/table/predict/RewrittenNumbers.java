package io.trainyard.data.table.predict;

import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.DateCells;
import io.trainyard.data.table.cell.WordIndex;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.regex.Pattern;

/**
 * Reads a numeric column also in the forms that pandas and spreadsheets give it when they save it
 * again.
 */
record RewrittenNumbers(NumberInput input, CellParser written) implements CellParser {
  private static final double DAY = 24 * 60 * 60;
  private static final double HALF_CENTURY = 50 * 365.25 * DAY;

  /** The years that spreadsheets put into the 1900s, and imports into the 2000s. */
  private static final Pattern SHORT_YEAR =
      Pattern.compile("\\d\\d?[./-]\\w{1,3}[./-][3-6]\\d( .*)?");

  @Override
  public double parse(CharSequence text) {
    double value = written.parse(text);
    if (!Double.isNaN(value)) {
      return input.syntax().isDate() ? inLearnedCentury(value, text) : value;
    }
    if (input.syntax() == NumericColumnFormat.TIME) {
      return timeOfDay(text.toString());
    }
    // One gap makes pandas write a whole column as 1.0 or 20260324.0.
    return input.syntax().isNumber()
        ? value
        : written.parse(WordIndex.name(text.toString().replace(",0", ".0")));
  }

  /** A time becomes a fraction of a day, a duration, or a moment of some day. */
  private double timeOfDay(String text) {
    double number = CellParser.of(NumericColumnFormat.DECIMAL_POINT).parse(text);
    if (number >= 0 && number < 1) {
      return Math.rint(number * DAY);
    }
    if (text.startsWith("0 days ")) {
      return written.parse(text.substring("0 days ".length()));
    }
    double moment =
        text.contains(":") || number > 1e9 ? DateCells.parseDate(text, false) : Double.NaN;
    return moment - DAY * Math.floor(moment / DAY);
  }

  /** A spreadsheet writes a birthday of 1965 as 3/4/65, which alone would mean 2065. */
  private double inLearnedCentury(double seconds, CharSequence text) {
    boolean shortened =
        seconds - input.mean() > Math.max(HALF_CENTURY, 3 * input.deviation())
            && SHORT_YEAR.matcher(text).matches();
    return shortened
        ? (double)
            Instant.ofEpochSecond((long) seconds)
                .atZone(ZoneOffset.UTC)
                .minusYears(100)
                .toEpochSecond()
        : seconds;
  }
}
