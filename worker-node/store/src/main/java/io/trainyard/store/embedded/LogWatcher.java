package io.trainyard.store.embedded;

import io.trainyard.store.embedded.RecordTable.Range;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.Partition;
import io.trainyard.system.thread.DaemonThreads;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the offsets of all partitions, and wakes the readers of this process when they change.
 * SQLite cannot report the writes of other processes, so one thread asks for its version number:
 * often just after a run has changed, when an answer is likely, ten times a second while there is
 * work, and else once. Thread-safe.
 */
final class LogWatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogWatcher.class);
  private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(4);
  private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** When nothing but heartbeats has come for so long, the worker of the embedded mode is gone. */
  private static final long IDLE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(90);

  private static final long IDLE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A record is seen late by at most the time since the last change, divided by this. */
  private static final int PAUSES_PER_SILENCE = 8;

  private final RecordTable table;
  private final Sql versions;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("log-watch"));
  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
  private volatile Map<Partition, Range> ranges;
  private volatile long runsChangedAt = System.nanoTime();
  private volatile long workedAt = System.nanoTime();
  private long version = -1;

  LogWatcher(RecordTable table) {
    this.table = table;
    this.versions = table.database().connect();
    this.ranges = table.ranges();
    thread.execute(this::watch);
  }

  /** Returns the range that the last look at the database has found. */
  Range range(Partition partition) {
    return ranges.getOrDefault(partition, Range.EMPTY);
  }

  /** The listener must not block. */
  void listen(Runnable listener) {
    listeners.add(listener);
  }

  void forget(Runnable listener) {
    listeners.remove(listener);
  }

  synchronized void refresh() {
    Map<Partition, Range> now = table.ranges();
    if (!now.equals(ranges)) {
      if (!Objects.equals(now.get(Partition.JOURNAL), ranges.get(Partition.JOURNAL))) {
        runsChangedAt = System.nanoTime();
      }
      if (!withoutHeartbeats(now).equals(withoutHeartbeats(ranges))) {
        workedAt = System.nanoTime();
      }
      ranges = now;
      listeners.forEach(Runnable::run);
    }
  }

  private void watch() {
    try {
      long now = versions.number("PRAGMA data_version");
      if (now != version) {
        refresh();
        version = now;
      }
    } catch (SQLException | LogException e) {
      // The health check reports it; a warning ten times a second would fill the disk.
      LOG.atDebug().setCause(e).log("The database cannot be read at the moment");
    }
    var _ = thread.schedule(this::watch, pauseNanos(), TimeUnit.NANOSECONDS);
  }

  private long pauseNanos() {
    long now = System.nanoTime();
    long pause = Math.max(SHORTEST_PAUSE_NANOS, (now - runsChangedAt) / PAUSES_PER_SILENCE);
    return Math.min(
        pause, now - workedAt > IDLE_AFTER_NANOS ? IDLE_PAUSE_NANOS : LONGEST_PAUSE_NANOS);
  }

  private static Map<Partition, Range> withoutHeartbeats(Map<Partition, Range> all) {
    Map<Partition, Range> others = new HashMap<>(all);
    others.remove(Partition.HEARTBEATS);
    return others;
  }

  @Override
  public void close() {
    thread.shutdownNow();
    try {
      versions.close();
    } catch (SQLException e) {
      throw table.database().failure(e);
    }
  }
}
