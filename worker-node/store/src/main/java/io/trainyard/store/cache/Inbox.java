package io.trainyard.store.cache;

import java.time.Duration;
import java.util.Optional;

/** The values that arrive in one list of a {@link WorkerExchange}. One thread uses it. */
@FunctionalInterface
public interface Inbox extends AutoCloseable {
  /**
   * Takes the next value; waits for one, but not longer than the given time.
   *
   * @throws ExchangeException if the exchange does not answer
   */
  Optional<byte[]> poll(Duration patience);

  /** Values that have arrived and were not taken may be lost. */
  @Override
  default void close() {}
}
