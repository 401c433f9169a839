package io.trainyard.node.helper;

import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** An exchange for one thread, on a clock that waiting advances. */
public final class InMemoryExchange implements WorkerExchange {
  final AtomicLong clock = new AtomicLong();
  final Map<String, byte[]> values = new HashMap<>();
  private final Map<String, Deque<byte[]>> lists = new HashMap<>();

  @Override
  public void put(String key, byte[] value) {
    values.put(key, value);
  }

  @Override
  public Optional<byte[]> get(String key) {
    return Optional.ofNullable(values.get(key));
  }

  @Override
  public void push(String list, byte[] value) {
    lists.computeIfAbsent(list, key -> new ArrayDeque<>()).add(value);
  }

  @Override
  public Optional<byte[]> pop(String list, Duration timeout) {
    Deque<byte[]> waiting = lists.getOrDefault(list, new ArrayDeque<>());
    if (waiting.isEmpty()) {
      clock.addAndGet(timeout.toNanos());
    }
    return Optional.ofNullable(waiting.poll());
  }

  @Override
  public void delete(String... keys) {
    for (String key : keys) {
      values.remove(key);
      lists.remove(key);
    }
  }

  @Override
  public boolean claim(String key, String holder, Duration time) {
    throw new AssertionError("rounds of training claim no jobs");
  }
}
