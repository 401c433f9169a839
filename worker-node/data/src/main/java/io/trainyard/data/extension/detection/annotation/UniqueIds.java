package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds ids that stand for several things, as after joining two files. Not thread-safe. */
final class UniqueIds {
  private static final int MAX_NAMED = 10;

  private final String list;
  private final Map<String, String> meanings = new HashMap<>();
  private final Set<String> repeated = new LinkedHashSet<>();

  UniqueIds(String list) {
    this.list = list;
  }

  void add(String id, String meaning) {
    if (!meanings.computeIfAbsent(id, _ -> meaning).equals(meaning)) {
      repeated.add(id);
    }
  }

  /** Returns the end of a sentence about the file, if an id is ambiguous. */
  Optional<String> fault() {
    String some = Words.some(repeated.stream().map(Words::printable).toList(), MAX_NAMED);
    return repeated.isEmpty()
        ? Optional.empty()
        : Optional.of(ImportNote.FAULT_REPEATED_IDS.sentence(list, repeated.size(), some));
  }
}
