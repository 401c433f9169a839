package io.trainyard.data.recording.sensor;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts in how many recordings each sensor or channel occurs. Not thread-safe. */
public final class CommonNames {
  /** A name is left out if a larger fraction of recordings lacks it; otherwise those are faulty. */
  private static final double MAX_LACKING = 0.1;

  private static final int MAX_NAMES = 10_000;
  private final Map<String, Integer> counts = new LinkedHashMap<>();

  public void add(List<String> names) {
    names.stream()
        .filter(name -> counts.size() < MAX_NAMES || counts.containsKey(name))
        .forEach(name -> counts.merge(name, 1, Integer::sum));
  }

  public List<String> common() {
    return having(true);
  }

  public List<String> rare() {
    return having(false);
  }

  private List<String> having(boolean common) {
    int most = counts.isEmpty() ? 0 : Collections.max(counts.values());
    return counts.entrySet().stream()
        .filter(count -> (most - count.getValue() <= MAX_LACKING * most) == common)
        .map(Map.Entry::getKey)
        .toList();
  }
}
