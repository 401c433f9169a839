package io.trainyard.node.master.maintenance;

import static io.trainyard.node.time.CoalescingTask.repeat;

import io.trainyard.node.time.CoalescingTask;
import io.trainyard.store.blob.BlobGarbageCollector;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Maintains the stored data on a single background thread: repairs missing replicas, copies the
 * database, deletes unreferenced blobs, and does small chores each minute.
 */
public final class StoreMaintenance implements AutoCloseable {
  private static final Duration REPAIR_INTERVAL = Duration.ofSeconds(2);

  /** This avoids the start of the node, but is early enough for a node that runs only briefly. */
  private static final Duration EARLY_DELAY = Duration.ofSeconds(20);

  /** After this delay, all replicas of a cluster that has just started are up. */
  private static final Duration FIRST_COLLECTION_DELAY = Duration.ofMinutes(5);

  private static final Duration COLLECTION_INTERVAL = Duration.ofHours(1);
  private static final Duration DROPPED_CHECKPOINTS_INTERVAL = Duration.ofMinutes(1);
  private static final Duration CHORES_INTERVAL = Duration.ofMinutes(1);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("store-maintenance"));

  /** A short retention of deleted runs makes the garbage collections more frequent. */
  public void start(
      Runnable replicaRepair,
      Runnable backup,
      BlobGarbageCollector collector,
      List<Runnable> chores,
      Duration deletedRunRetention) {
    Duration collectionInterval =
        Collections.min(List.of(COLLECTION_INTERVAL, deletedRunRetention.dividedBy(2)));
    repeat(thread, REPAIR_INTERVAL, REPAIR_INTERVAL, replicaRepair);
    var _ =
        thread.schedule(
            new CoalescingTask(thread, collector::tick)::runNow,
            EARLY_DELAY.toMillis(),
            TimeUnit.MILLISECONDS);
    repeat(thread, FIRST_COLLECTION_DELAY, collectionInterval, collector::tick);
    repeat(thread, EARLY_DELAY, DROPPED_CHECKPOINTS_INTERVAL, collector::tickDroppedCheckpoints);
    repeat(thread, EARLY_DELAY, REPAIR_INTERVAL, backup);
    chores.forEach(chore -> repeat(thread, EARLY_DELAY, CHORES_INTERVAL, chore));
  }

  /** Waits up to 3 s for the current request. */
  @Override
  public void close() {
    thread.shutdownNow();
    try {
      if (!thread.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IllegalStateException("the maintenance thread is still running");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
