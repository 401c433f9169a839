package io.trainyard.data.idx;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The number of classes in a dataset (the highest label plus 1) and warnings about its labels. */
record IdxLabelFindings(int classes, List<String> warnings) {
  private static final int MAX_NAMED = 10;

  IdxLabelFindings {
    warnings = List.copyOf(warnings);
  }

  /**
   * @throws InvalidIdxFileException if all training items have the same label
   */
  static IdxLabelFindings of(IdxLabels training, Optional<IdxLabels> test) {
    List<Integer> seen =
        IntStream.range(0, training.classes()).filter(l -> training.count(l) > 0).boxed().toList();
    if (seen.size() == 1) {
      throw new InvalidIdxFileException(
          training.role(),
          0,
          "has only the label " + seen.get(0) + ", so there is nothing to learn",
          CodedReason.of(ReasonCode.ONE_CLASS, Integer.toString(seen.get(0))));
    }
    int classes = Math.max(training.classes(), test.map(IdxLabels::classes).orElse(0));
    List<String> warnings = new ArrayList<>();
    warn(warnings, untrained(training, test, classes, true), ImportNote.LABELS_ONLY_TESTED);
    warn(warnings, untrained(training, test, classes, false), ImportNote.LABELS_UNUSED);
    return new IdxLabelFindings(classes, warnings);
  }

  /** Returns the labels without training items that occur in the test set, or that do not. */
  private static List<Integer> untrained(
      IdxLabels training, Optional<IdxLabels> test, int classes, boolean inTest) {
    return IntStream.range(IdxClasses.first(training, test), classes)
        .filter(l -> training.count(l) == 0)
        .filter(l -> test.map(t -> t.count(l) > 0).orElse(false) == inTest)
        .boxed()
        .toList();
  }

  private static void warn(List<String> warnings, List<Integer> labels, ImportNote note) {
    if (!labels.isEmpty()) {
      String named = Words.some(labels.stream().map(String::valueOf).toList(), MAX_NAMED);
      warnings.add(note.sentence(named));
    }
  }
}
