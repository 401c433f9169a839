package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;

/** Notes that say how often something was found, and name the first place. Not thread-safe. */
final class CountedNotes {
  private static final int MAX_SHOWN = 160;

  private final Map<ImportNote, Count> counts = new EnumMap<>(ImportNote.class);

  private record Count(long times, String first) {}

  void add(ImportNote note, String place) {
    counts.merge(note, new Count(1, place), (old, one) -> new Count(old.times + 1, old.first));
  }

  Optional<String> first(ImportNote note) {
    return Optional.ofNullable(counts.get(note)).map(count -> shown(count.first));
  }

  /** The end of a path tells most, and Roboflow's names are long. */
  static String shown(String path) {
    return path.isBlank() ? "\"\"" : Words.safe(StringUtils.abbreviateMiddle(path, "…", MAX_SHOWN));
  }

  List<String> sentences() {
    return counts.entrySet().stream()
        .map(
            entry -> entry.getKey().sentence(entry.getValue().times, shown(entry.getValue().first)))
        .toList();
  }
}
