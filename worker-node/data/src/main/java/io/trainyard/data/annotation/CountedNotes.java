package io.trainyard.data.annotation;

import java.util.List;
import io.trainyard.contract.dataset.ImportNote;
import java.util.Map;
import java.util.EnumMap;
import io.trainyard.contract.codec.Words;
import java.util.Optional;
/** Notes that say how often something was found, and name the first place. Not thread-safe. */
final class CountedNotes {
  private final Map<ImportNote, Count> counts = new EnumMap<>(ImportNote.class);

  private record Count(long times, String first) {}

  void add(ImportNote note, String place) {
    counts.merge(note, new Count(1, place), (old, one) -> new Count(old.times + 1, old.first));
  }

  Optional<String> first(ImportNote note) {
    return Optional.ofNullable(counts.get(note)).map(count -> Words.printable(count.first));
  }

  List<String> sentences() {
    return counts.entrySet().stream()
        .map(
            entry ->
                entry
                    .getKey()
                    .sentence(entry.getValue().times, Words.printable(entry.getValue().first)))
        .toList();
  }
}
