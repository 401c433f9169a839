package io.trainyard.node.simulation;

import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.cache.WorkerExchange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * The Redis through which workers exchange networks. Messages may arrive late, twice or never, and
 * Redis may fail.
 */
final class VirtualExchange {
  private static final Duration EXPIRY = Duration.ofMinutes(1);
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(5);

  /**
   * Idle helpers ask ten times a second. One long wait, which the end of the help also ends, is
   * much faster to simulate.
   */
  private static final Duration IDLE_WAIT = Duration.ofSeconds(1);

  private static final int LONGEST_DELAY_MILLIS = 15_000;

  private final VirtualTime time;
  private final Random random;
  private final Consumer<String> occurred;
  private final Consumer<String> answered;
  private final Map<String, Value> values = new HashMap<>();
  private final Map<String, Deque<byte[]>> lists = new HashMap<>();
  private final Map<String, List<VirtualThread>> waiting = new HashMap<>();
  private double faultShare;
  private boolean away;

  @SuppressWarnings("ArrayRecordComponent")
  private record Value(byte[] bytes, long storedAt) {}

  /**
   * @param share of the messages that go wrong
   * @param occurred receives the name of each fault
   * @param answered receives the list of each answer of a helper
   */
  VirtualExchange(
      VirtualTime time,
      Random random,
      double share,
      Consumer<String> occurred,
      Consumer<String> answered) {
    this.time = time;
    this.random = random;
    this.faultShare = share;
    this.occurred = occurred;
    this.answered = answered;
  }

  void setUnavailable(boolean now) {
    away = now;
  }

  void stopFaults() {
    faultShare = 0;
  }

  /** The connection of a worker's training thread. */
  WorkerExchange connect(VirtualThread thread) {
    return new Connection(thread);
  }

  private void send(String list, byte[] message) {
    boolean answer = isAnswer(message);
    if (answer) {
      answered.accept(list);
    }
    if (random.nextDouble() >= faultShare) {
      deliver(list, message, 1 + random.nextInt(30));
      return;
    }
    int fault = random.nextInt(3);
    if (fault > 0) {
      int delay = random.nextInt(LONGEST_DELAY_MILLIS);
      deliver(list, message, delay);
      if (answer && delay > LONGEST_DELAY_MILLIS / 2) {
        occurred.accept("late answer");
      }
    }
    if (fault == 2) {
      deliver(list, message, random.nextInt(LONGEST_DELAY_MILLIS));
      occurred.accept(answer ? "second answer" : "second message");
    }
  }

  private static boolean isAnswer(byte[] message) {
    String start =
        new String(message, 0, Math.min(40, message.length), StandardCharsets.ISO_8859_1);
    return start.contains("learned");
  }

  private void deliver(String list, byte[] message, int millis) {
    time.after(
        Duration.ofMillis(millis),
        () -> {
          if (!away) {
            lists.computeIfAbsent(list, key -> new ArrayDeque<>()).add(message);
            List.copyOf(waiting.getOrDefault(list, List.of())).forEach(VirtualThread::wake);
          }
        });
  }

  private Optional<byte[]> poll(String list) {
    return Optional.ofNullable(lists.get(list))
        .flatMap(messages -> Optional.ofNullable(messages.poll()));
  }

  private final class Connection implements WorkerExchange {
    private final VirtualThread thread;

    Connection(VirtualThread thread) {
      this.thread = thread;
    }

    @Override
    public void put(String key, byte[] value) {
      thread.requireProcess();
      if (!away) {
        values.put(key, new Value(value, time.now()));
      }
    }

    @Override
    public Optional<byte[]> get(String key) {
      requireExchange();
      return Optional.ofNullable(values.get(key))
          .filter(value -> time.now() - value.storedAt() < EXPIRY.toNanos())
          .map(Value::bytes);
    }

    @Override
    public void push(String list, byte[] value) {
      thread.requireProcess();
      if (!away) {
        send(list, value);
      }
    }

    @Override
    public Optional<byte[]> pop(String list, Duration patience) {
      requireExchange();
      Optional<byte[]> first = poll(list);
      if (first.isEmpty() && patience.toMillis() > 0) {
        waitForMessage(list, list.contains(":helper:") ? IDLE_WAIT : patience);
        first = poll(list);
      }
      return first;
    }

    private void waitForMessage(String list, Duration patience) {
      List<VirtualThread> threads = waiting.computeIfAbsent(list, key -> new ArrayList<>());
      threads.add(thread);
      try {
        thread.await(patience);
      } finally {
        threads.remove(thread);
      }
    }

    @Override
    public boolean claim(String key, String holder, Duration time) {
      throw new AssertionError("rounds of training claim no jobs");
    }

    @Override
    public void delete(String... keys) {
      requireExchange();
      for (String key : keys) {
        values.remove(key);
        lists.remove(key);
      }
    }

    private void requireExchange() {
      thread.requireProcess();
      if (away) {
        thread.sleep(COMMAND_TIMEOUT);
        throw new ExchangeException("Redis does not answer", null);
      }
    }
  }
}
