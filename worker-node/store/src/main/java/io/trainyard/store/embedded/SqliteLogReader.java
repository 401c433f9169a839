package io.trainyard.store.embedded;

import io.trainyard.store.embedded.RecordTable.Range;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the log's table, and sends no query while its partitions have nothing new. */
final class SqliteLogReader implements LogReader {
  private static final Logger LOG = LoggerFactory.getLogger(SqliteLogReader.class);
  private static final Duration FAILURE_DELAY = Duration.ofMillis(500);

  private final RecordTable table;
  private final LogWatcher watcher;
  private final Options options;

  /** The partitions take turns in this order, so that a busy one does not hold up the others. */
  private final Deque<Partition> assigned = new ArrayDeque<>();

  private final Map<Partition, Long> positions = new HashMap<>();
  private final Set<Partition> paused = new HashSet<>();
  private final Semaphore changes = new Semaphore(0);
  private final Runnable listener = this::signal;
  private final AtomicBoolean wokenUp = new AtomicBoolean();

  /**
   * @param group null for a reader without bookmarks
   * @param strict as {@link Reading#isStrict}
   */
  record Options(@Nullable String group, int recordsPerPoll, boolean strict) {}

  SqliteLogReader(RecordTable table, LogWatcher watcher, Options options) {
    this.table = table;
    this.watcher = watcher;
    this.options = options;
    watcher.listen(listener);
  }

  private void signal() {
    if (changes.availablePermits() == 0) {
      changes.release();
    }
  }

  @Override
  public void assign(Collection<Partition> partitions) {
    assigned.clear();
    assigned.addAll(partitions);
    positions.keySet().retainAll(partitions);
    paused.clear();
  }

  @Override
  public Set<Partition> assignment() {
    return Set.copyOf(assigned);
  }

  @Override
  public void seek(Partition partition, long offset) {
    positions.put(partition, offset);
  }

  @Override
  public void seekToEnd(Partition partition) {
    seek(partition, watcher.range(partition).end());
  }

  @Override
  public List<LogRecord> poll(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      while (true) {
        changes.drainPermits();
        if (wokenUp.getAndSet(false)) {
          throw new LogException.Interrupted(null);
        }
        List<LogRecord> records = ask(this::readNew);
        if (!records.isEmpty()
            || !changes.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          return records;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LogException.Interrupted(e);
    }
  }

  /** Moves the positions last, so that a failure skips nothing. */
  private List<LogRecord> readNew() {
    List<LogRecord> records = new ArrayList<>();
    for (int turn = 0; turn < assigned.size() && records.size() < options.recordsPerPoll; turn++) {
      Partition partition = assigned.remove();
      assigned.add(partition);
      if (!paused.contains(partition) && position(partition) != watcher.range(partition).end()) {
        records.addAll(read(partition, options.recordsPerPoll - records.size()));
      }
    }
    records.forEach(record -> positions.put(record.partition(), record.offset() + 1));
    return records;
  }

  private List<LogRecord> read(Partition partition, int limit) {
    long position = position(partition);
    List<LogRecord> records = table.read(partition, position, limit);
    if (!records.isEmpty() && records.get(0).offset() == position) {
      return records;
    }
    watcher.refresh();
    Range range = watcher.range(partition);
    if (position < range.first() || position > range.end()) {
      if (options.strict) {
        throw new LogException.OffsetGone(partition + " has no offset " + position, null);
      }
      seek(partition, range.first());
      signal();
    }
    return List.of();
  }

  @Override
  public long position(Partition partition) {
    return positions.computeIfAbsent(partition, this::start);
  }

  private long start(Partition partition) {
    long first = watcher.range(partition).first();
    String group = options.group;
    return group == null ? first : table.bookmarks(group).getOrDefault(partition, first);
  }

  @Override
  public long lag(Partition partition) {
    return Math.max(0, watcher.range(partition).end() - position(partition));
  }

  @Override
  public Map<Partition, Long> firstOffsets(Collection<Partition> partitions) {
    return offsets(partitions, Range::first);
  }

  @Override
  public Map<Partition, Long> endOffsets(Collection<Partition> partitions) {
    return offsets(partitions, Range::end);
  }

  private Map<Partition, Long> offsets(Collection<Partition> all, Function<Range, Long> offset) {
    return ask(() -> {
      watcher.refresh();
      return all.stream().collect(Collectors.toMap(p -> p, p -> offset.apply(watcher.range(p))));
    });
  }

  /** A failure first waits a while for a change, because callers log it and try again at once. */
  private <T> T ask(Supplier<T> request) {
    try {
      return request.get();
    } catch (LogException.OffsetGone e) {
      throw e;
    } catch (LogException e) {
      try {
        changes.drainPermits();
        if (!wokenUp.get()) {
          var _ = changes.tryAcquire(FAILURE_DELAY.toNanos(), TimeUnit.NANOSECONDS);
        }
      } catch (InterruptedException interrupt) {
        Thread.currentThread().interrupt();
      }
      throw e;
    }
  }

  @Override
  public void pause(Partition partition) {
    paused.add(partition);
  }

  @Override
  public void resume(Partition partition) {
    paused.remove(partition);
  }

  @Override
  public boolean hasPaused() {
    return !paused.isEmpty();
  }

  @Override
  public void commit(Map<Partition, Long> nextOffsets) {
    try {
      table.saveBookmarks(Objects.requireNonNull(options.group), nextOffsets);
    } catch (LogException e) {
      LOG.warn("an offset was not committed: {}", e.getMessage());
    }
  }

  @Override
  public void wakeup() {
    wokenUp.set(true);
    changes.release();
  }

  @Override
  public void close() {
    watcher.forget(listener);
  }
}
