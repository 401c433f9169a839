package io.trainyard.data.table.predict;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.table.cell.DateCells;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds a column of dates that a spreadsheet has read with day and month in the other order. It has
 * converted the dates up to the 12th, wrongly, and left the later ones as texts. Not thread-safe.
 */
final class SwappedDates {
  private static final Pattern CONVERTED = Pattern.compile("(\\d{4})-(\\d\\d)-(0\\d|1[012])");
  private static final Pattern LEFT =
      Pattern.compile("((1[3-9]|[23]\\d)[./-]\\d\\d?|\\d\\d?[./-](1[3-9]|[23]\\d))[./-]");

  /** The fewest dates of each form. Fewer can be a mix of two sources by chance. */
  private static final int MIN_DATES = 3;

  private int converted;
  private int left;
  private boolean others;
  private String example = "";

  void add(String cell) {
    if (CONVERTED.matcher(cell).lookingAt()) {
      converted++;
      example = example.equals(restored(example)) ? cell : example;
    } else if (LEFT.matcher(cell).lookingAt()) {
      left++;
    } else {
      others |= !Double.isNaN(DateCells.parseDate(cell, false));
    }
  }

  Optional<String> note(String column) {
    return others || Math.min(converted, left) < MIN_DATES
        ? Optional.empty()
        : Optional.of(ImportNote.DATES_SWAPPED.sentence(column, example, restored(example)));
  }

  private static String restored(String cell) {
    return CONVERTED.matcher(cell).replaceFirst("$1-$3-$2");
  }
}
