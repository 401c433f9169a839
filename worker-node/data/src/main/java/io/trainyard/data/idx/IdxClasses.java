package io.trainyard.data.idx;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The classes of an IDX dataset. Their labels begin with 0 or 1.
 *
 * @param first the lowest label
 * @param end one more than the highest label
 * @param emnist the dataset of EMNIST, which has names for its labels
 */
record IdxClasses(int first, int end, Optional<EmnistSet> emnist) {
  static IdxClasses of(
      IdxLabels training, Optional<IdxLabels> test, int end, Optional<EmnistSet> emnist) {
    return new IdxClasses(first(training, test), end, emnist);
  }

  /** Returns 1 if the labels begin with 1, as in some datasets, or else 0. */
  static int first(IdxLabels training, Optional<IdxLabels> test) {
    long zeros = training.count(0) + test.map(labels -> labels.count(0)).orElse(0L);
    return zeros == 0 && training.count(1) > 0 ? 1 : 0;
  }

  int count() {
    return end - first;
  }

  /** All labels in the files. */
  IntStream labels() {
    return IntStream.range(first, end);
  }

  List<String> names() {
    return labels()
        .mapToObj(
            label -> emnist.map(set -> set.className(label)).orElseGet(() -> String.valueOf(label)))
        .toList();
  }
}
