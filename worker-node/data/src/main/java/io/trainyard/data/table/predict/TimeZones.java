package io.trainyard.data.table.predict;

import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds times whose hour may mean something else than it did in the training data. */
public final class TimeZones {
  private static final Pattern ZONE =
      Pattern.compile("(?i):\\d\\d([.,]\\d+)? *(z|utc|gmt|[+-]\\d)");
  private static final Pattern OFFSET =
      Pattern.compile("(?i):\\d\\d([.,]\\d+)? *(utc|gmt)?[+-][0:]*[1-9]");

  private TimeZones() {}

  public static boolean isStated(String cell) {
    return ZONE.matcher(cell).find();
  }

  /** Returns empty if the hour is no input, or if cell and training data agree. */
  static Optional<ImportNote> difference(NumberInput column, String cell) {
    if (!column.derived().contains(DerivedInput.HOUR) || !cell.contains(":")) {
      return Optional.empty();
    }
    return isStated(column.example())
        ? Optional.of(ImportNote.CELL_WITHOUT_ZONE).filter(note -> !isStated(cell))
        : Optional.of(ImportNote.CELL_WITH_ZONE).filter(note -> OFFSET.matcher(cell).find());
  }
}
