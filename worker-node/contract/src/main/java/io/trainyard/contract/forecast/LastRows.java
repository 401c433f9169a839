package io.trainyard.contract.forecast;

import java.util.List;
import java.util.Objects;

/**
 * The rows of the last period of a table, which newer rows may complete.
 *
 * @param ids of their series
 * @param numbers in base64, for each row: the place of its id (int), its time (double), its value
 *     and its inputs (floats). Empty if the rows were too many
 * @param sharedTimes whether it is usual that rows of one series have the same time
 * @param newestFirst the order of the table, for newer rows that do not show their own
 */
public record LastRows(
    List<List<String>> ids, String numbers, boolean sharedTimes, boolean newestFirst) {
  public LastRows {
    ids = ids.stream().map(List::copyOf).toList();
    Objects.requireNonNull(numbers);
  }
}
