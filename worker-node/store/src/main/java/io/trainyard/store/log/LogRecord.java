package io.trainyard.store.log;

import io.trainyard.contract.codec.RecordCodec;

/**
 * A record at its place in the log.
 *
 * @param timestamp in milliseconds since 1970, by the clock of the log
 */
public record LogRecord(long offset, long timestamp, NewRecord content) {
  public Partition partition() {
    return content.partition();
  }

  public <T> RecordCodec.Decoded<T> decode(Class<T> type) {
    return RecordCodec.decode(content.header(), content.value(), type);
  }
}
