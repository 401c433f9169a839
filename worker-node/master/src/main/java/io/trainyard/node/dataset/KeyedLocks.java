package io.trainyard.node.dataset;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** One lock for each key, which exists only while it is used. Safe for use by any thread. */
public final class KeyedLocks {
  private final ConcurrentMap<String, CountedLock> locks = new ConcurrentHashMap<>();

  private record CountedLock(ReentrantLock lock, int users) {}

  public <T> T withLock(String key, Supplier<T> work) {
    CountedLock countedLock =
        locks.merge(
            key,
            new CountedLock(new ReentrantLock(true), 1),
            (old, added) -> new CountedLock(old.lock(), old.users() + 1));
    countedLock.lock().lock();
    try {
      return work.get();
    } finally {
      countedLock.lock().unlock();
      locks.computeIfPresent(
          key, (k, old) -> old.users() == 1 ? null : new CountedLock(old.lock(), old.users() - 1));
    }
  }
}
