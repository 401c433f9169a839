package io.trainyard.store.redis;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.KeyValue;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.SetArgs;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.resource.ClientResources;
import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.cache.Inbox;
import io.trainyard.store.cache.LinkMeter;
import io.trainyard.store.cache.WorkerExchange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges large values with other workers through Redis. Everything expires after a minute, so a
 * worker that fails leaves nothing behind. Has a connection of its own, because a command that
 * waits blocks all later ones. Connects when it is first used, and again after a command has timed
 * out. Thread-safe; its methods block and throw a {@link ExchangeException} if Redis does not
 * answer.
 */
public final class RedisExchange implements WorkerExchange, AutoCloseable {
  private static final Duration EXPIRY = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final double MILLIS = 1_000;

  /** Redis before 7.0.8 can round a wait down by a millisecond, and takes 0 as "for ever". */
  private static final Duration SHORTEST_WAIT = Duration.ofMillis(2);

  private final RedisSettings settings;
  private final LinkMeter link = new LinkMeter(System::nanoTime);
  private final AtomicReference<@Nullable StatefulRedisConnection<String, byte[]>> connection =
      new AtomicReference<>();
  private @Nullable ClientResources resources;
  private @Nullable RedisClient client;
  private boolean closed;

  public RedisExchange(RedisSettings settings) {
    this.settings = settings;
  }

  @Override
  public Optional<LinkMeter> link() {
    return Optional.of(link);
  }

  @Override
  public void put(String key, byte[] value) {
    send(value.length, redis -> redis.set(key, value, SetArgs.Builder.ex(EXPIRY)));
  }

  @Override
  public Optional<byte[]> get(String key) {
    return fetch(redis -> redis.get(key));
  }

  @Override
  public void push(String list, byte[] value) {
    send(value.length, redis -> redis.rpush(list, value));
    send(0, redis -> redis.expire(list, EXPIRY));
  }

  @Override
  public Optional<byte[]> pop(String list, Duration patience) {
    if (patience.compareTo(SHORTEST_WAIT) < 0) {
      return fetch(redis -> redis.lpop(list));
    }
    @Nullable KeyValue<String, byte[]> taken =
        ask(redis -> redis.blpop(patience.toMillis() / MILLIS, list));
    Optional<byte[]> value = Optional.ofNullable(taken).map(found -> found.getValueOrElse(null));
    value.ifPresent(bytes -> link.arrived(bytes.length));
    return value;
  }

  @Override
  public Inbox listen(String list) {
    return new RedisInbox(list, this::connect, link);
  }

  @Override
  public void delete(String... keys) {
    ask(redis -> redis.unlink(keys));
  }

  @Override
  public boolean claim(String key, String holder, Duration time) {
    byte[] name = holder.getBytes(StandardCharsets.UTF_8);
    // The commands run in their order, so only one answer has to cross a slow link.
    send(0, redis -> redis.set(key, name, SetArgs.Builder.nx().px(time)));
    boolean held = Arrays.equals(ask(redis -> redis.get(key)), name);
    if (held) {
      // If the key has changed hands meanwhile, a job is done twice, which does no harm.
      send(0, redis -> redis.pexpire(key, time));
    }
    return held;
  }

  private Optional<byte[]> fetch(Function<RedisCommands<String, byte[]>, byte[]> command) {
    byte[] value = null;
    link.began();
    try {
      value = ask(command);
      return Optional.ofNullable(value);
    } finally {
      link.ended(value == null ? 0 : value.length);
    }
  }

  private <T> @Nullable T ask(Function<RedisCommands<String, byte[]>, T> command) {
    StatefulRedisConnection<String, byte[]> used = connection();
    try {
      return command.apply(used.sync());
    } catch (RedisException e) {
      dropIfTimedOut(used, e);
      throw new ExchangeException(e.getMessage(), e);
    } catch (CancellationException e) {
      throw new ExchangeException("the connection was closed", e);
    }
  }

  private void send(
      int bytes, Function<RedisAsyncCommands<String, byte[]>, RedisFuture<?>> command) {
    StatefulRedisConnection<String, byte[]> used = connection();
    // This comes first, because on a busy computer the answer can precede the next statement.
    link.began();
    try {
      RedisFuture<?> sent = command.apply(used.async());
      sent.whenComplete((answer, failure) -> {
        link.ended(failure == null ? bytes : 0);
        dropIfTimedOut(used, failure);
      });
    } catch (RedisException e) {
      link.ended(0);
      throw new ExchangeException(e.getMessage(), e);
    }
  }

  /** Later commands would wait behind the one that hangs. Takes no lock: Lettuce calls it, too. */
  private void dropIfTimedOut(
      StatefulRedisConnection<String, byte[]> used, @Nullable Throwable failure) {
    if (failure instanceof RedisCommandTimeoutException && connection.compareAndSet(used, null)) {
      var _ = used.closeAsync();
    }
  }

  private synchronized StatefulRedisConnection<String, byte[]> connection() {
    StatefulRedisConnection<String, byte[]> current = connection.get();
    if (current == null || closed) {
      current = connect();
      connection.set(current);
    }
    return current;
  }

  private synchronized StatefulRedisConnection<String, byte[]> connect() {
    if (closed) {
      throw new ExchangeException("the exchange is closed", null);
    }
    if (client == null) {
      client = createClient();
    }
    try {
      return client.connect(RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE));
    } catch (RedisException e) {
      throw new ExchangeException(e.getMessage(), e);
    }
  }

  private RedisClient createClient() {
    resources = settings.resources().build();
    RedisClient created = RedisClient.create(resources, settings.address(TIMEOUT));
    created.setOptions(
        ClientOptions.builder()
            .disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
            .timeoutOptions(TimeoutOptions.enabled(TIMEOUT))
            .socketOptions(SocketOptions.builder().connectTimeout(CONNECT_TIMEOUT).build())
            .build());
    return created;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (client != null) {
      client.shutdown(Duration.ZERO, Duration.ofSeconds(2));
    }
    if (resources != null) {
      resources.shutdown(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
  }
}
