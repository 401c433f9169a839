package io.trainyard.node.live;

import io.trainyard.node.live.PastEventReader.PastRecord;
import io.trainyard.node.live.PastEventReader.SourceEvents;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A batch of past events, ordered by the brokers' timestamps; the order within each source is kept
 * regardless of the timestamps.
 *
 * @param events not sent yet
 * @param after the cursor after all of these events
 * @param complete whether the batch contains all events that were read
 */
record PastEventBatch(List<LiveEvent> events, StreamCursor after, boolean complete) {
  private static final int MAX_EVENTS = 1_000;

  /**
   * Merges the events of all sources. {@code changes} has all events of the journal; the other
   * sources may have more.
   */
  static PastEventBatch merge(
      StreamCursor from,
      Map<Integer, SourceEvents> eventsBySource,
      List<LiveEvent> changes,
      long journalNext) {
    Map<Integer, Deque<PastRecord>> queues = new HashMap<>();
    eventsBySource.forEach((source, sourceEvents) -> queues.put(source, sourceEvents.records()));
    Deque<PastRecord> journal = new ArrayDeque<>();
    changes.forEach(e -> journal.add(new PastRecord(e.at(), e.next(), Optional.of(e))));
    queues.put(StreamSources.JOURNAL, journal);
    List<LiveEvent> events = new ArrayList<>();
    StreamCursor after = from.copy();
    Optional<Integer> earliest = earliest(queues, eventsBySource);
    while (earliest.isPresent() && events.size() < MAX_EVENTS) {
      PastRecord record = Objects.requireNonNull(queues.get(earliest.get())).remove();
      after.set(earliest.get(), record.next());
      record.event().ifPresent(events::add);
      earliest = earliest(queues, eventsBySource);
    }
    boolean complete =
        eventsBySource.values().stream().allMatch(SourceEvents::complete)
            && queues.values().stream().allMatch(Deque::isEmpty);
    if (complete) {
      eventsBySource.forEach((source, sourceEvents) -> after.set(source, sourceEvents.next()));
      after.advance(StreamSources.JOURNAL, journalNext);
    }
    return new PastEventBatch(events, after, complete);
  }

  /** The source with the oldest next record; empty if a source must be read further first. */
  private static Optional<Integer> earliest(
      Map<Integer, Deque<PastRecord>> queues, Map<Integer, SourceEvents> eventsBySource) {
    Optional<Integer> earliest = Optional.empty();
    long at = Long.MAX_VALUE;
    for (Map.Entry<Integer, Deque<PastRecord>> entry : queues.entrySet()) {
      PastRecord first = entry.getValue().peek();
      SourceEvents sourceEvents = eventsBySource.get(entry.getKey());
      if (first == null && sourceEvents != null && !sourceEvents.complete()) {
        return Optional.empty();
      }
      if (first != null && first.at() < at) {
        at = first.at();
        earliest = Optional.of(entry.getKey());
      }
    }
    return earliest;
  }
}
