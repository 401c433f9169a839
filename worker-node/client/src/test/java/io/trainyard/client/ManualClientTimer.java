package io.trainyard.client;

import io.trainyard.client.http.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** A timer whose time advances only when a test moves it. Thread-safe. */
public final class ManualClientTimer implements Timer {
  private final TreeMap<Duration, CompletableFuture<Void>> due = new TreeMap<>();
  private Duration now = Duration.ZERO;

  @Override
  public synchronized CompletableFuture<Void> after(Duration delay) {
    return due.compute(
        now.plus(delay),
        (at, other) -> other == null || other.isDone() ? new CompletableFuture<>() : other);
  }

  public synchronized int waiting() {
    return (int) due.values().stream().filter(future -> !future.isDone()).count();
  }

  public synchronized void move(Duration time) {
    now = now.plus(time);
    Map<Duration, CompletableFuture<Void>> passed = due.headMap(now, true);
    passed.values().forEach(future -> future.complete(null));
    passed.clear();
  }
}
