package io.trainyard.data.idx;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.ClassCounts;
import io.trainyard.data.staging.NamingNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The classes of an IDX dataset. Their labels begin with 0 or 1.
 *
 * @param first the lowest label
 * @param emnist the dataset of EMNIST, which has names for its labels
 */
record IdxClasses(
    ClassCounts counts, int first, Optional<EmnistSet> emnist, List<String> warnings) {
  private static final int MAX_NAMED = 10;

  /** Throws InvalidIdxFileException if all training items have the same label. */
  static IdxClasses of(IdxLabels training, Optional<IdxLabels> test, Optional<EmnistSet> emnist) {
    requireTwoLabels(training);
    IntToLongFunction tested = label -> test.map(labels -> labels.count(label)).orElse(0L);
    int first = training.count(0) + tested.applyAsLong(0) == 0 && training.count(1) > 0 ? 1 : 0;
    int end = Math.max(training.classes(), test.map(IdxLabels::classes).orElse(0));
    List<String> names =
        IntStream.range(first, end)
            .mapToObj(
                label -> emnist.map(set -> set.className(label)).orElse(String.valueOf(label)))
            .toList();
    long[] ofTraining = IntStream.range(first, end).mapToLong(training::count).toArray();
    long[] ofTest = IntStream.range(first, end).mapToLong(tested).toArray();
    int[] untrained =
        IntStream.range(first, end).filter(label -> training.count(label) == 0).toArray();
    List<String> warnings = new ArrayList<>();
    note(ImportNote.LABELS_ONLY_TESTED, untrained, label -> tested.applyAsLong(label) > 0)
        .ifPresent(warnings::add);
    note(ImportNote.LABELS_UNUSED, untrained, label -> tested.applyAsLong(label) == 0)
        .ifPresent(warnings::add);
    return new IdxClasses(ClassCounts.of(names, ofTraining, ofTest), first, emnist, warnings);
  }

  private static void requireTwoLabels(IdxLabels training) {
    int[] seen =
        IntStream.range(0, training.classes()).filter(l -> training.count(l) > 0).toArray();
    if (seen.length == 1) {
      throw new InvalidIdxFileException(
          training.role(),
          0,
          "has only the label " + seen[0] + ", so there is nothing to learn",
          CodedReason.of(ReasonCode.ONE_CLASS, Integer.toString(seen[0])));
    }
  }

  private static Optional<String> note(ImportNote note, int[] labels, IntPredicate concerned) {
    List<String> named = IntStream.of(labels).filter(concerned).mapToObj(String::valueOf).toList();
    return NamingNotes.of(note, named, MAX_NAMED);
  }
}
