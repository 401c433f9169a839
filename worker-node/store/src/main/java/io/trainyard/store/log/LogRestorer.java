package io.trainyard.store.log;

import java.util.List;

/**
 * Fills an empty log with the records of another one, at their offsets and with their timestamps,
 * because journal events refer to both. For one thread; blocking; throws {@link LogException}.
 */
public interface LogRestorer extends AutoCloseable {
  /**
   * Deletes what the partition has, and lets it begin at this offset, which is not before its end.
   */
  void skipTo(Partition partition, long offset);

  /** Each record must have the next offset of its partition. */
  void append(List<LogRecord> records);

  /** Lets the log work as usual; it may then delete records that are too old. */
  @Override
  void close();
}
