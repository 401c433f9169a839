package io.trainyard.store.blob;

import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The ids of the checkpoints that runs have dropped and that may still be stored. Holds those of
 * one hour, also after the replay of a long journal; older ones are left to the collection of all
 * blobs. Thread-safe.
 */
public final class DroppedCheckpoints {
  private static final Duration MAX_AGE = Duration.ofHours(1);

  private final Map<String, Instant> oldestFirst = new LinkedHashMap<>();

  /**
   * Adds a checkpoint that no event can reference again.
   *
   * @param droppedAt by the clock of the journal
   */
  public synchronized void add(String id, Instant droppedAt) {
    Instant limit = droppedAt.minus(MAX_AGE);
    Iterator<Instant> times = oldestFirst.values().iterator();
    while (times.hasNext() && times.next().isBefore(limit)) {
      times.remove();
    }
    oldestFirst.put(id, droppedAt);
  }

  public synchronized List<String> ids() {
    return List.copyOf(oldestFirst.keySet());
  }

  synchronized boolean contains(String id) {
    return oldestFirst.containsKey(id);
  }

  synchronized void remove(String id) {
    oldestFirst.remove(id);
  }
}
