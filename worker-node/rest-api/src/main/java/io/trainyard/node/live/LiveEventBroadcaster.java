package io.trainyard.node.live;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sends each new event to all subscriptions that show it, and keeps the latest ones so that a
 * subscription can join without a gap. Thread-safe; holds its lock only for work in memory.
 */
final class LiveEventBroadcaster {
  private static final int MAX_RECENT = 8_192;

  private final Deque<LiveEvent> recent = new ArrayDeque<>();
  private final long[] reached = new long[StreamSources.COUNT];
  // For each source, the offset from which on all events are kept.
  private final long[] recentFrom = new long[StreamSources.COUNT];
  private final Set<LiveSubscription> subscribers = new LinkedHashSet<>();
  private boolean positioned;

  /** The tail reader starts at this cursor; subscriptions must read earlier events themselves. */
  synchronized void startAt(StreamCursor tail) {
    recent.removeIf(event -> event.source() != StreamSources.JOURNAL);
    for (int source = StreamSources.JOURNAL + 1; source < StreamSources.COUNT; source++) {
      reached[source] = tail.at(source);
      recentFrom[source] = tail.at(source);
    }
    positioned = true;
    List<LiveSubscription> all = new ArrayList<>(subscribers);
    subscribers.clear();
    all.forEach(LiveSubscription::fallBehind);
  }

  synchronized void publish(LiveEvent event) {
    if (event.source() != StreamSources.JOURNAL && event.next() <= reached[event.source()]) {
      return;
    }
    reached[event.source()] = event.next();
    recent.addLast(event);
    if (recent.size() > MAX_RECENT) {
      LiveEvent forgotten = recent.removeFirst();
      recentFrom[forgotten.source()] = forgotten.next();
    }
    subscribers.removeIf(stream -> stream.scope().shows(event) && !stream.offer(event));
  }

  /** Notes that the state changes before this position were not published. */
  synchronized void forgetChangesBefore(long next) {
    recentFrom[StreamSources.JOURNAL] = Math.max(recentFrom[StreamSources.JOURNAL], next);
    reached[StreamSources.JOURNAL] = Math.max(reached[StreamSources.JOURNAL], next);
  }

  /** Advances past a record that gave no event. */
  synchronized void skip(int source, long next) {
    reached[source] = Math.max(reached[source], next);
  }

  /**
   * Sends the recent events that the subscription has not seen, and every new one from then on.
   *
   * @return false if the subscription must read older events first or cannot take all
   */
  synchronized boolean join(LiveSubscription stream) {
    StreamCursor from = stream.cursor();
    StreamScope scope = stream.scope();
    if (!positioned || !scope.sources().stream().allMatch(p -> remembers(p, from.at(p)))) {
      return false;
    }
    for (LiveEvent event : recent) {
      boolean isNew = event.next() > from.at(event.source()) && event.stillCounts().getAsBoolean();
      if (isNew && scope.shows(event) && !stream.offer(event)) {
        return false;
      }
    }
    if (!stream.goLive(StreamCursor.of(reached))) {
      return false;
    }
    subscribers.add(stream);
    return true;
  }

  synchronized void leave(LiveSubscription stream) {
    subscribers.remove(stream);
  }

  /** Returns the position of the tail reader; empty before it has started. */
  synchronized Optional<StreamCursor> reached() {
    return positioned ? Optional.of(StreamCursor.of(reached)) : Optional.empty();
  }

  private boolean remembers(int source, long offset) {
    return recentFrom[source] <= offset && offset <= reached[source];
  }
}
