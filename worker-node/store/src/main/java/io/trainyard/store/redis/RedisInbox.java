package io.trainyard.store.redis;

import io.lettuce.core.api.StatefulRedisConnection;
import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.cache.Inbox;
import io.trainyard.store.cache.LinkMeter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Moves the values of a Redis list into memory as they arrive. It has a connection of its own, on
 * which one command always waits. After a failure, the next {@link #poll} connects again.
 */
final class RedisInbox implements Inbox {
  /** With the transfer of a value, this must stay below the timeout of a command. */
  private static final long WAIT_SECONDS = 1;

  private final String list;
  private final Supplier<StatefulRedisConnection<String, byte[]>> connector;
  private final LinkMeter link;
  private final BlockingQueue<byte[]> arrived = new LinkedBlockingQueue<>();
  private volatile @Nullable StatefulRedisConnection<String, byte[]> connection;
  private volatile @Nullable Throwable failure;

  RedisInbox(
      String list, Supplier<StatefulRedisConnection<String, byte[]>> connector, LinkMeter link) {
    this.list = list;
    this.connector = connector;
    this.link = link;
  }

  @Override
  public Optional<byte[]> poll(Duration patience) {
    Throwable failed = failure;
    if (failed != null && arrived.isEmpty()) {
      close();
      throw new ExchangeException(failed.getMessage(), failed);
    }
    if (connection == null) {
      StatefulRedisConnection<String, byte[]> opened = connector.get();
      connection = opened;
      awaitNext(opened);
    }
    try {
      return Optional.ofNullable(arrived.poll(patience.toNanos(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ExchangeException("interrupted", e);
    }
  }

  /** It goes on by itself on Lettuce's thread, until the connection fails or is closed. */
  private void awaitNext(StatefulRedisConnection<String, byte[]> used) {
    var _ =
        used.async()
            .blpop(WAIT_SECONDS, list)
            .thenAccept(taken -> {
              if (taken != null && taken.hasValue()) {
                link.arrived(taken.getValue().length);
                arrived.add(taken.getValue());
              }
              if (used.equals(connection)) {
                awaitNext(used);
              }
            })
            .exceptionally(cause -> {
              if (used.equals(connection)) {
                failure = cause;
              }
              return null;
            });
  }

  @Override
  public void close() {
    StatefulRedisConnection<String, byte[]> used = connection;
    connection = null;
    failure = null;
    if (used != null) {
      var _ = used.closeAsync();
    }
  }
}
