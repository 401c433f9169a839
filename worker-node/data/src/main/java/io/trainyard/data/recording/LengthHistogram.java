package io.trainyard.data.recording;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Counts how often each length occurs. Memory grows at most with the square root of their sum. */
final class LengthHistogram {
  private final NavigableMap<Integer, Long> counts = new TreeMap<>();

  void add(int length) {
    counts.merge(length, 1L, Long::sum);
  }

  boolean isEmpty() {
    return counts.isEmpty();
  }

  /** Returns the median length, where each length is weighted by its steps. */
  int usual() {
    long rest = counts.entrySet().stream().mapToLong(LengthHistogram::steps).sum() / 2;
    for (Map.Entry<Integer, Long> length : counts.descendingMap().entrySet()) {
      rest -= steps(length);
      if (rest <= 0) {
        return length.getKey();
      }
    }
    return 0;
  }

  private static long steps(Map.Entry<Integer, Long> length) {
    return length.getKey() * length.getValue();
  }

  /** Returns the longest length within the limit, at most twice their median; 0 without any. */
  int common(int limit) {
    NavigableMap<Integer, Long> fitting = counts.headMap(limit, true);
    long shorter = fitting.values().stream().mapToLong(Long::longValue).sum() / 2;
    for (Map.Entry<Integer, Long> length : fitting.entrySet()) {
      shorter -= length.getValue();
      if (shorter < 0) {
        return Math.min(fitting.lastKey(), 2 * length.getKey());
      }
    }
    return 0;
  }
}
