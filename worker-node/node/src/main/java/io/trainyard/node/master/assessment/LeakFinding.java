package io.trainyard.node.master.assessment;

import static java.util.stream.Collectors.joining;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.node.dataset.NoteCodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Repeats at the verdict the import's warnings about columns that give the label away. */
final class LeakFinding {
  /** A note's first value names the columns; its last is the --column value that drops them. */
  private static final Set<ImportNote> LEAKS =
      Set.of(ImportNote.LABEL_GIVEN_AWAY, ImportNote.LABEL_DETERMINED);

  private LeakFinding() {}

  static Optional<Finding> of(List<String> datasetWarnings) {
    List<List<Object>> leaks =
        NoteCodes.find(LEAKS, datasetWarnings).stream().map(ImportNote.Found::values).toList();
    return leaks.isEmpty()
        ? Optional.empty()
        : Optional.of(
            FindingCode.LABEL_GIVEN_AWAY.with(
                new Remedy(Remedy.LEAVE_OUT, Map.of()),
                leaks.stream().map(values -> values.get(0).toString()).collect(joining(", ")),
                leaks.stream()
                    .map(values -> "--column " + values.get(values.size() - 1))
                    .collect(joining(" "))));
  }
}
