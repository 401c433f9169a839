package io.trainyard.node.dataset.stored;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.Preparation;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps ids and names out of what leaves the cluster. A dataset keeps the cells of the columns that
 * Trainyard has left out, so that people recognise their rows, and some notes quote one.
 */
public final class LeftOutIds {
  /** The second value of these notes is an id. */
  private static final Set<ImportNote> QUOTING =
      EnumSet.of(ImportNote.IDS_GROUPED, ImportNote.IDS_APART, ImportNote.PERSONS_GROUPED);

  private LeftOutIds() {}

  /** Returns the columns whose cells the dataset keeps although no model uses them. */
  public static List<String> columnsOf(DatasetManifest manifest) {
    Preparation preparation = manifest.preparation();
    return manifest.origins() == null || preparation == null
        ? List.of()
        : manifest.origins().columns().stream().filter(preparation::leavesOut).toList();
  }

  public static List<String> maskedIn(List<String> warnings) {
    return warnings.stream().map(LeftOutIds::masked).toList();
  }

  private static String masked(String warning) {
    for (ImportNote.Found found : NoteCodes.find(QUOTING, List.of(warning))) {
      Object[] values = found.values().toArray();
      values[1] = "***";
      return found.note().sentence(values);
    }
    return warning;
  }
}
