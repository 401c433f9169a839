package io.trainyard.data.table.predict;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.cell.DateCells;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds a column of dates that a spreadsheet has read with day and month in the other order. It has
 * converted the dates up to the 12th, wrongly, and left the later ones as texts.
 */
final class SwappedDates {
  private static final Pattern CONVERTED = Pattern.compile("(\\d{4})-(\\d\\d)-(0\\d|1[012])");
  private static final Pattern LEFT =
      Pattern.compile("((1[3-9]|[23]\\d)[./-]\\d\\d?|\\d\\d?[./-](1[3-9]|[23]\\d))[./-]");

  /** The fewest dates of each form. Fewer can be a mix of two sources by chance. */
  private static final int MIN_DATES = 3;

  private SwappedDates() {}

  /** Refuses a file in which the different cells of a column show this. */
  static void check(String column, List<String> cells) {
    List<String> dates =
        cells.stream()
            .filter(cell ->
                !Double.isNaN(DateCells.parseDate(cell, false)) || LEFT.matcher(cell).lookingAt())
            .toList();
    List<String> converted =
        dates.stream().filter(cell -> CONVERTED.matcher(cell).lookingAt()).toList();
    long left = dates.stream().filter(cell -> LEFT.matcher(cell).lookingAt()).count();
    if (converted.size() + left == dates.size() && Math.min(converted.size(), left) >= MIN_DATES) {
      for (String cell : converted) {
        if (!cell.equals(restored(cell))) {
          throw DatasetErrors.invalidFile(
              ImportNote.DATES_SWAPPED_REFUSED.sentence(column, cell, restored(cell)));
        }
      }
    }
  }

  private static String restored(String cell) {
    return CONVERTED.matcher(cell).replaceFirst("$1-$3-$2");
  }
}
