package io.trainyard.store.redis;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.resource.ClientResources;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the only connection to Redis. By default the client queues commands without limit and waits
 * for ever; here a command without a connection fails at once. If there never was a connection,
 * each use tries to connect in the background. Safe for use by any thread; only {@link #open}
 * blocks.
 */
final class RedisConnector implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(RedisConnector.class);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  /** This is longer than for a command: a busy computer would fail each login and never connect. */
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(5);

  /** The client refuses more commands than this at once. */
  static final int MAX_QUEUED_COMMANDS = 64;

  private final ClientResources resources;
  private final RedisClient client;
  private final RedisURI uri;
  private final AtomicBoolean connecting = new AtomicBoolean();
  private volatile @Nullable StatefulRedisConnection<byte[], byte[]> connection;

  RedisConnector(RedisSettings settings) {
    resources = settings.resources().ioThreadPoolSize(2).computationThreadPoolSize(2).build();
    uri = settings.address(LOGIN_TIMEOUT);
    client = RedisClient.create(resources, uri);
    client.setOptions(
        ClientOptions.builder()
            .disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
            .requestQueueSize(MAX_QUEUED_COMMANDS)
            .timeoutOptions(TimeoutOptions.enabled(settings.timeout()))
            .socketOptions(
                SocketOptions.builder().connectTimeout(CONNECT_TIMEOUT).keepAlive(true).build())
            .build());
  }

  /** Waits briefly for the first connection; without one the first commands are skipped. */
  void open() {
    try {
      connection =
          client
              .connectAsync(ByteArrayCodec.INSTANCE, uri)
              .get(CONNECT_TIMEOUT.plus(LOGIN_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (java.util.concurrent.ExecutionException | java.util.concurrent.TimeoutException e) {
      log.atWarn()
          .addKeyValue("host", uri.getHost())
          .addKeyValue("port", uri.getPort())
          .log("Redis cannot be reached; chunks are read from Cassandra until it can");
    }
  }

  /**
   * The commands of the connection, even if it is interrupted. If there never was one, starts to
   * connect in the background and returns empty.
   */
  Optional<RedisAsyncCommands<byte[], byte[]>> commands() {
    StatefulRedisConnection<byte[], byte[]> current = connection;
    if (current != null) {
      return Optional.of(current.async());
    }
    if (connecting.compareAndSet(false, true)) {
      var _ =
          client
              .connectAsync(ByteArrayCodec.INSTANCE, uri)
              .whenComplete((made, failure) -> {
                connection = made;
                connecting.set(false);
              });
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    client.shutdown(Duration.ZERO, Duration.ofSeconds(2));
    resources.shutdown(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
  }
}
