package io.trainyard.node.live;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Keeps the latest state changes for streams that start or resume. Thread-safe. */
final class RecentStateChanges {
  static final int MAX_EVENTS = 20_000;

  private final Deque<LiveEvent> events = new ArrayDeque<>();
  private final Set<String> ended = new HashSet<>();
  private long next;
  private long completeFrom;

  synchronized void add(List<LiveEvent> change) {
    for (LiveEvent event : change) {
      events.addLast(event);
      next = event.next();
      if (event.runId() != null) {
        setEnded(event.runId(), change.stream().anyMatch(LiveEvent::endsRun));
      }
    }
    while (events.size() > MAX_EVENTS) {
      completeFrom = events.removeFirst().next();
    }
  }

  /** Notes a change, also one that is not kept. A script can be resumed after its end. */
  synchronized void setEnded(String runId, boolean hasEnded) {
    var _ = hasEnded ? ended.add(runId) : ended.remove(runId);
  }

  /** Notes that the changes before this position were never added. */
  synchronized void forgetBefore(long position) {
    completeFrom = Math.max(completeFrom, position);
  }

  /** Returns the journal position from which on all changes are kept. */
  synchronized long completeFrom() {
    return completeFrom;
  }

  synchronized boolean hasEnded(String runId) {
    return ended.contains(runId);
  }

  /**
   * The changes after a journal position that the scope shows.
   *
   * @param next the cursor's offset after all of them
   * @param complete false if older changes are missing
   */
  record ChangesSince(List<LiveEvent> events, long next, boolean complete) {}

  synchronized ChangesSince since(StreamScope scope, long cursor) {
    List<LiveEvent> after =
        events.stream().filter(e -> e.next() > cursor && scope.shows(e)).toList();
    return new ChangesSince(
        scope.runId() == null ? after : withoutEarlierEnds(after),
        Math.max(next, cursor),
        cursor >= completeFrom);
  }

  /**
   * Whoever follows a resumed script would take the end of an earlier attempt for that of the run.
   */
  private static List<LiveEvent> withoutEarlierEnds(List<LiveEvent> changes) {
    long goesOn =
        changes.stream().filter(e -> !e.endsRun()).mapToLong(LiveEvent::next).max().orElse(0);
    return changes.stream().filter(e -> !e.endsRun() || e.next() > goesOn).toList();
  }
}
