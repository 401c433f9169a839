package io.trainyard.node.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.store.StoreMetrics;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.redis.RedisCache;
import io.trainyard.store.redis.RedisSettings;
import io.trainyard.store.testing.EmbeddedTestStores;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import io.trainyard.store.testing.TestStores;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Reads chunks continuously while Redis is killed, frozen or emptied. */
@Tag("long")
@ExtendWith(RealServicesExtension.class)
@SuppressWarnings("NullAway.Init")
class RedisLossIT {
  private static final int CHUNKS = 8;
  private static final List<ByteBuffer> CONTENTS =
      IntStream.range(0, CHUNKS).mapToObj(RedisLossIT::noise).toList();

  private SimpleMeterRegistry meters;
  private final List<String> ids = new ArrayList<>();
  private RealServices services;
  @AutoClose private final EmbeddedTestStores stores = TestStores.embedded();
  private RedisCache redis;
  private BlobCache cache;

  @BeforeEach
  void connect(RealServices real) {
    services = real;
    services.inRedis(connection -> connection.sync().flushall());
    connectWithTimeout(RedisSettings.DEFAULT_TIMEOUT);
    BlobStore store = stores.blobs(Clock.systemUTC(), meters);
    for (int i = 0; i < CHUNKS; i++) {
      ids.add(store.put(BlobKind.CHUNK, chunk(i), Map.of()).id());
    }
    for (String id : ids) {
      await().until(() -> cache.read(id).inRedis().join());
    }
  }

  private void connectWithTimeout(Duration timeout) {
    meters = new SimpleMeterRegistry();
    redis = services.redis(meters, timeout);
    cache = new BlobCache(redis, stores.blobs(Clock.systemUTC(), meters), meters);
  }

  @AfterEach
  void disconnect() {
    redis.close();
  }

  private static ByteBuffer chunk(int number) {
    return CONTENTS.get(number).duplicate();
  }

  private void readChunk(int number) {
    assertThat(cache.read(ids.get(number)).raw()).isEqualTo(chunk(number));
  }

  private static ByteBuffer noise(int number) {
    byte[] bytes = new byte[400_000];
    new Random(900 + number).nextBytes(bytes);
    return ByteBuffer.wrap(bytes);
  }

  /** Reads the chunks in turn and checks each; records its first failure. */
  private final class Reader implements AutoCloseable {
    private final AtomicBoolean ended = new AtomicBoolean();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final Thread thread = new Thread(this::read, "reader");
    private final AtomicInteger reads = new AtomicInteger();

    Reader() {
      thread.start();
    }

    private void read() {
      try {
        for (int i = 0; !ended.get(); i = (i + 1) % CHUNKS) {
          readChunk(i);
          reads.incrementAndGet();
        }
      } catch (RuntimeException | AssertionError e) {
        failure.set(e);
      }
    }

    void readsOn(int more) {
      int until = reads.get() + more;
      await().until(() -> reads.get() >= until || failure.get() != null);
    }

    @Override
    public void close() throws InterruptedException {
      ended.set(true);
      thread.join();
      assertThat(failure.get()).isNull();
    }
  }

  private double breaker() {
    return meters.get(StoreMetrics.CACHE_BREAKER).gauge().value();
  }

  private double hits() {
    return meters.counter(MetricNames.CACHE_HITS).count();
  }

  /** Reads by itself, because a {@link Reader} would occupy a core until the breaker closes. */
  private void assertThatRedisIsUsedAgain() {
    double before = hits();
    await()
        .until(() -> {
          readChunk(0);
          return breaker() == 0 && hits() > before;
        });
  }

  @Test
  void readsContinueWhileRedisIsFrozen() throws InterruptedException {
    try (Reader reader = new Reader()) {
      reader.readsOn(CHUNKS);
      services.freezeRedis();
      try {
        reader.readsOn(3 * CHUNKS);
        await().until(() -> breaker() > 0);
        assertThat(redis.ping()).isEmpty();
      } finally {
        services.thawRedis();
      }
      reader.readsOn(CHUNKS);
    }
    assertThatRedisIsUsedAgain();
    await().untilAsserted(() -> assertThat(redis.ping()).isPresent());
  }

  @Test
  void readsContinueWhileRedisDiesAndRestartsEmpty() throws InterruptedException {
    try (Reader reader = new Reader()) {
      reader.readsOn(CHUNKS);
      services.killRedis();
      reader.readsOn(3 * CHUNKS);
      services.startRedis();
    }
    assertThatRedisIsUsedAgain();
  }

  @Test
  void readsContinueWhenRedisIsEmptied() throws InterruptedException {
    redis.close();
    connectWithTimeout(Duration.ofSeconds(30));
    double misses = meters.counter(MetricNames.CACHE_MISSES).count();
    try (Reader reader = new Reader()) {
      reader.readsOn(CHUNKS);
      services.inRedis(connection -> connection.sync().flushall());
      reader.readsOn(2 * CHUNKS);
    }
    assertThatRedisIsUsedAgain();
    assertThat(meters.counter(MetricNames.CACHE_MISSES).count()).isGreaterThan(misses);
    assertThat(meters.counter(StoreMetrics.CACHE_FAILURES).count()).isZero();
  }
}
