package io.trainyard.store.embedded;

import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * An exchange that reaches no other worker: it keeps nothing, and every claim succeeds. So a worker
 * does all jobs of its runs itself, with the threads of the whole computer.
 */
final class LoneExchange implements WorkerExchange {
  private final CountDownLatch closed = new CountDownLatch(1);

  @Override
  public boolean reachesOthers() {
    return false;
  }

  @Override
  public void put(String key, byte[] value) {}

  @Override
  public Optional<byte[]> get(String key) {
    return Optional.empty();
  }

  @Override
  public void push(String list, byte[] value) {}

  /** Waits as a real exchange would, so that a caller's loop does not spin. */
  @Override
  public Optional<byte[]> pop(String list, Duration patience) {
    try {
      var _ = closed.await(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  @Override
  public void delete(String... keys) {}

  @Override
  public boolean claim(String key, String holder, Duration time) {
    return true;
  }

  void close() {
    closed.countDown();
  }
}
