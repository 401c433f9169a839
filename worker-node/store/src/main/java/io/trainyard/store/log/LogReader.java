package io.trainyard.store.log;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads partitions in order. Without a seek, it starts at the bookmark of its group, or else at the
 * first record. For one thread, except {@link #wakeup}. The methods throw {@link LogException}.
 */
public interface LogReader extends AutoCloseable {
  /** Reads these partitions from now on, and no others. None of them is paused. */
  void assign(Collection<Partition> partitions);

  Set<Partition> assignment();

  void seek(Partition partition, long offset);

  void seekToEnd(Partition partition);

  /** Returns as soon as there are records, and without any after the timeout. */
  List<LogRecord> poll(Duration timeout);

  /** The offset of the next record that a poll returns. */
  long position(Partition partition);

  /** The number of records after the position, as far as this reader knows without asking. */
  long lag(Partition partition);

  /** The offsets of the oldest records that the log keeps. */
  Map<Partition, Long> firstOffsets(Collection<Partition> partitions);

  /** The offsets that the next records will get. */
  Map<Partition, Long> endOffsets(Collection<Partition> partitions);

  void pause(Partition partition);

  void resume(Partition partition);

  boolean hasPaused();

  /** Saves bookmarks of its group. A failure is only logged: the records are then read again. */
  void commit(Map<Partition, Long> nextOffsets);

  /** Ends the current or next poll with {@link LogException.Interrupted}. */
  void wakeup();

  @Override
  void close();
}
