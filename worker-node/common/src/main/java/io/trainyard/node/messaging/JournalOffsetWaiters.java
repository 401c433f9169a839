package io.trainyard.node.messaging;

import io.trainyard.node.run.RunRegistry;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Completes the futures of callers that wait until an offset is applied. Keeps the latest events,
 * because a producer's acknowledgement may arrive after the event was applied. Thread-safe.
 */
final class JournalOffsetWaiters {
  private static final int MAX_RECENT = 4096;

  /** The event at an offset is at the index {@code offset % MAX_RECENT}. */
  private final Journal.@Nullable AppliedEvent[] recent = new Journal.AppliedEvent[MAX_RECENT];

  private final NavigableMap<Long, CompletableFuture<Journal.AppliedEvent>> byExactOffset =
      new TreeMap<>();
  private final NavigableMap<Long, CompletableFuture<RunRegistry>> byMinimumOffset =
      new TreeMap<>();
  private RunRegistry newest = RunRegistry.EMPTY;

  /** Returns the event at exactly this offset. */
  synchronized CompletableFuture<Journal.AppliedEvent> whenEventApplied(long offset) {
    Journal.AppliedEvent known = recent[indexOf(offset)];
    if (known != null && known.offset() == offset) {
      return CompletableFuture.completedFuture(known);
    }
    if (offset <= newest.offset()) {
      return CompletableFuture.failedFuture(
          new IllegalStateException("offset " + offset + " was applied too long ago"));
    }
    return byExactOffset.computeIfAbsent(offset, o -> new CompletableFuture<>()).copy();
  }

  /** Returns the first known state at or after this offset. */
  synchronized CompletableFuture<RunRegistry> whenApplied(long offset) {
    return newest.offset() >= offset
        ? CompletableFuture.completedFuture(newest)
        : byMinimumOffset.computeIfAbsent(offset, o -> new CompletableFuture<>()).copy();
  }

  /**
   * Completes what waits for the event.
   *
   * @param keep whether its producer may ask for it later
   */
  void applied(Journal.AppliedEvent appliedEvent, boolean keep) {
    CompletableFuture<Journal.AppliedEvent> one;
    Map<Long, CompletableFuture<RunRegistry>> reached;
    synchronized (this) {
      if (keep) {
        recent[indexOf(appliedEvent.offset())] = appliedEvent;
      }
      one = byExactOffset.remove(appliedEvent.offset());
      reached = takeReached(appliedEvent.registry());
    }
    if (one != null) {
      one.complete(appliedEvent);
    }
    reached.values().forEach(future -> future.complete(appliedEvent.registry()));
  }

  private static int indexOf(long offset) {
    return Math.floorMod(offset, MAX_RECENT);
  }

  private synchronized Map<Long, CompletableFuture<RunRegistry>> takeReached(RunRegistry registry) {
    newest = registry;
    if (byMinimumOffset.isEmpty()) {
      return Map.of();
    }
    NavigableMap<Long, CompletableFuture<RunRegistry>> head =
        byMinimumOffset.headMap(registry.offset(), true);
    Map<Long, CompletableFuture<RunRegistry>> reached = new TreeMap<>(head);
    head.clear();
    return reached;
  }

  synchronized void close() {
    IllegalStateException closed = new IllegalStateException("the journal is closed");
    byExactOffset.values().forEach(future -> future.completeExceptionally(closed));
    byMinimumOffset.values().forEach(future -> future.completeExceptionally(closed));
  }
}
