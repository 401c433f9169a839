package io.trainyard.store.cache;

import io.trainyard.store.blob.Checksums;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends a checksum to each value. A damaged value counts as missing, so its work is done again.
 */
public record CheckedExchange(WorkerExchange unchecked) implements WorkerExchange {
  private static final Logger LOG = LoggerFactory.getLogger(CheckedExchange.class);

  @Override
  public Optional<LinkMeter> link() {
    return unchecked.link();
  }

  @Override
  public void put(String key, byte[] value) {
    unchecked.put(key, withChecksum(value));
  }

  @Override
  public Optional<byte[]> get(String key) {
    return unchecked.get(key).flatMap(value -> ifIntact(key, value));
  }

  @Override
  public void push(String list, byte[] value) {
    unchecked.push(list, withChecksum(value));
  }

  @Override
  public Optional<byte[]> pop(String list, Duration patience) {
    return unchecked.pop(list, patience).flatMap(value -> ifIntact(list, value));
  }

  @Override
  public Inbox listen(String list) {
    Inbox inbox = unchecked.listen(list);
    return new Inbox() {
      @Override
      public Optional<byte[]> poll(Duration patience) {
        return inbox.poll(patience).flatMap(value -> ifIntact(list, value));
      }

      @Override
      public void close() {
        inbox.close();
      }
    };
  }

  @Override
  public void delete(String... keys) {
    unchecked.delete(keys);
  }

  @Override
  public boolean claim(String key, String holder, Duration time) {
    return unchecked.claim(key, holder, time);
  }

  private static byte[] withChecksum(byte[] value) {
    return ByteBuffer.allocate(value.length + Integer.BYTES)
        .put(value)
        .putInt(checksum(value, value.length))
        .array();
  }

  private static Optional<byte[]> ifIntact(String key, byte[] value) {
    int length = value.length - Integer.BYTES;
    if (length < 0 || ByteBuffer.wrap(value).getInt(length) != checksum(value, length)) {
      LOG.warn("{} is damaged, and is not used", key);
      return Optional.empty();
    }
    return Optional.of(Arrays.copyOf(value, length));
  }

  private static int checksum(byte[] value, int length) {
    return Checksums.crc32c(ByteBuffer.wrap(value, 0, length));
  }
}
