package io.trainyard.tools.soak;

import java.util.List;
import java.util.Map;

/**
 * The size of a topic or of a part of the disk {@link EarlyAndLate early and late} in the soak.
 *
 * @param lateChangeBytes see {@link EarlyAndLate#lateChange}
 * @param maxBytes the largest sample; sizes rise and fall with compactions and deleted segments
 */
record StoredSize(
    String name, long earlyBytes, long lateBytes, long lateChangeBytes, long maxBytes) {

  /**
   * One size for each name, sorted by it.
   *
   * @param samples bytes by name, in the order of time; a missing name counts as 0
   */
  static List<StoredSize> of(List<Map<String, Long>> samples) {
    return samples.stream()
        .flatMap(sample -> sample.keySet().stream())
        .distinct()
        .sorted()
        .map(name -> of(name, samples.stream().map(s -> s.getOrDefault(name, 0L)).toList()))
        .toList();
  }

  private static StoredSize of(String name, List<Long> bytes) {
    EarlyAndLate medians = EarlyAndLate.of(bytes, Long::longValue);
    return new StoredSize(
        name,
        medians.early(),
        medians.late(),
        EarlyAndLate.lateChange(bytes, Long::longValue),
        bytes.stream().reduce(0L, Math::max));
  }
}
