package io.trainyard.desktop.page.runs;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Sorts rows as the user chose, and keeps the runs of an unfolded group below its row.
 *
 * @param chosen the order of the sorted columns; null shows the newest first
 */
record RunRowOrder(@Nullable Comparator<RunRow> chosen) implements Comparator<RunRow> {

  @Override
  public int compare(RunRow a, RunRow b) {
    RunRow groupOfA = a.groupRow();
    RunRow groupOfB = b.groupRow();
    if (groupOfA != groupOfB) {
      return compareAsChosen(groupOfA, groupOfB);
    } else if (a == groupOfA || b == groupOfB) {
      return Boolean.compare(a != groupOfA, b != groupOfB);
    }
    return compareAsChosen(a, b);
  }

  /** Of equal rows, the newest is first. */
  private int compareAsChosen(RunRow a, RunRow b) {
    int result = chosen == null ? 0 : chosen.compare(a, b);
    if (result == 0) {
      result = b.submittedAt().compareTo(a.submittedAt());
    }
    return result == 0 ? b.id().compareTo(a.id()) : result;
  }
}
