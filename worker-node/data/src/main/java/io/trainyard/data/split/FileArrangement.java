package io.trainyard.data.split;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.StagedPool;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Arranges items that are whole files, which are pictures or texts. Any two equal ones are copies.
 */
public final class FileArrangement {
  private FileArrangement() {}

  public static Arrangement of(ItemStaging staging, SplitChoice choice) throws IOException {
    StagedPool pool = choice.pool();
    if (pool.size() > SplitChoice.MAX_COMPARED) {
      DataWarning note =
          DataWarning.of(ImportNote.TOO_MANY_TO_COMPARE, Map.of(), SplitChoice.MAX_COMPARED);
      return new Arrangement(
          choice.oneByOne(), Optional.empty(), pool.origins(), List.of(), List.of(note));
    }
    EqualItems equal = EqualItems.find(pool, "");
    ImportNote copies = equal.noteFor(choice.holdOut());
    int[] groups = copies == ImportNote.EQUAL_ITEMS ? equal.groups() : Groups.single(pool.size());
    return new Arrangement(
        choice.atRandom(groups),
        Groups.count(groups, groups.length) == groups.length
            ? Optional.empty()
            : Optional.of(staging.keep(groups, false)),
        pool.origins(),
        List.of(),
        equal.warnings(copies, items -> 0));
  }
}
