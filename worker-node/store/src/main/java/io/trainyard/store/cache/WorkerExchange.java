package io.trainyard.store.cache;

import java.time.Duration;
import java.util.Optional;

/**
 * Exchanges large values between workers. Values are deleted after a while. The methods throw a
 * {@link ExchangeException} if the exchange does not answer.
 */
public interface WorkerExchange {
  /** Returns false if a worker can get no help through this exchange, and give none. */
  default boolean reachesOthers() {
    return true;
  }

  /** Returns empty if no link is involved. */
  default Optional<LinkMeter> link() {
    return Optional.empty();
  }

  /** Stores a value in the background; later calls of this worker find it. */
  void put(String key, byte[] value);

  Optional<byte[]> get(String key);

  /** Appends a value to a list in the background. */
  void push(String list, byte[] value);

  /** Takes the first value of a list; waits for one, but not longer than the given time. */
  Optional<byte[]> pop(String list, Duration patience);

  /** Receives a list in the background, so that looking for a value costs no round trip. */
  default Inbox listen(String list) {
    return patience -> pop(list, patience);
  }

  void delete(String... keys);

  /** Takes a key for a time, or renews it; false if somebody else holds it. */
  boolean claim(String key, String holder, Duration time);
}
