package io.trainyard.data.table.leak;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.detection.Shares;
import io.trainyard.data.split.DuplicateItems;
import io.trainyard.data.split.Groups;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.StagedPool;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * Decides whether the equal rows of a table stay in one split.
 *
 * @param groups the rows that stay together, as {@link Groups} describes them
 * @param copies whether chance does not explain them
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record EqualRows(int[] groups, boolean copies, List<DataWarning> warnings) {
  /** Up to one copy in this many rows changes no score enough to mention it. */
  private static final int HARMLESS = 100;

  private static final int FEW = 2;

  /** Rows that are equal by chance stay together if no group exceeds one in this many rows. */
  private static final int LARGE = 20;

  static EqualRows of(TableScan table, SplitChoice choice, int inputs) throws IOException {
    StagedPool pool = choice.pool();
    DuplicateItems equal = DuplicateItems.find(pool, table.file());
    if (Groups.areSingle(equal.groups())) {
      return new EqualRows(equal.groups(), false, List.of());
    }
    boolean copies = !ChanceDuplicates.explains(RowSample.of(pool, inputs, row -> true));
    ImportNote note = equal.noteFor(choice.holdOut());
    boolean together = note == ImportNote.EQUAL_ITEMS && (copies || areExceptions(equal.groups()));
    return new EqualRows(
        together ? equal.groups() : Groups.single(pool.size()),
        copies,
        copies ? equal.warnings(note, rows -> Math.max(FEW, rows / HARMLESS)) : List.of());
  }

  /** Where most rows repeat by chance, new rows will, too; so the test must have such rows. */
  private static boolean areExceptions(int[] groups) {
    return Shares.isHalfOrMore(Groups.count(groups), groups.length)
        && LARGE * Arrays.stream(Groups.sizes(groups)).max().orElse(0) <= groups.length;
  }
}
