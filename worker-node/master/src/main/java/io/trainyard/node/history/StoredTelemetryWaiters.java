package io.trainyard.node.history;

import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.Partition;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Callers that wait until the telemetry of runs is stored. Safe for use by any thread. */
final class StoredTelemetryWaiters {
  private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();

  /** {@code endOffsets} are the ends of the partitions at the first check; empty before. */
  private record Waiter(
      Set<Partition> partitions, Map<Partition, Long> endOffsets, CompletableFuture<Void> stored) {}

  /** Completes when the history contains everything that the log has of these runs now. */
  CompletableFuture<Void> whenStored(Collection<String> runIds) {
    Set<Partition> partitions = new HashSet<>();
    for (String runId : runIds) {
      partitions.add(Partition.ofKey(Topics.METRICS, runId));
      partitions.add(Partition.ofKey(Topics.LOGS, runId));
    }
    return whenStored(partitions);
  }

  /** Completes when the history contains everything that the log has in these partitions now. */
  CompletableFuture<Void> whenStored(Set<Partition> partitions) {
    Waiter waiter = new Waiter(partitions, new HashMap<>(), new CompletableFuture<>());
    waiters.add(waiter);
    return waiter.stored();
  }

  boolean isEmpty() {
    return waiters.isEmpty();
  }

  /** Completes the futures that are due. Call it when all records read so far are stored. */
  void completeReached(LogReader reader) {
    waiters.removeIf(waiter -> isCompleted(waiter, reader));
  }

  /** Fails the future if the log is unavailable, and drops futures that were cancelled. */
  private static boolean isCompleted(Waiter waiter, LogReader reader) {
    try {
      if (!waiter.stored().isDone() && isReached(waiter, reader)) {
        waiter.stored().complete(null);
      }
    } catch (LogException.Interrupted e) {
      throw e;
    } catch (LogException e) {
      waiter.stored().completeExceptionally(e);
    }
    return waiter.stored().isDone();
  }

  private static boolean isReached(Waiter waiter, LogReader reader) {
    if (waiter.endOffsets().isEmpty()) {
      waiter.endOffsets().putAll(reader.endOffsets(waiter.partitions()));
    }
    return waiter.endOffsets().entrySet().stream()
        .allMatch(end -> reader.position(end.getKey()) >= end.getValue());
  }
}
