package io.trainyard.node.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.api.StatefulRedisConnection;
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
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(RealServicesExtension.class)
@SuppressWarnings("NullAway.Init")
@Tag("long")
class BlobCacheIT {
  private static final long FULL = 512L << 20;

  /** Filling all of {@link #FULL} would take seconds. */
  private static final long LOWERED = FULL / 8;

  private SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private RealServices services;
  @AutoClose private final EmbeddedTestStores stores = TestStores.embedded();
  private RedisCache redis;
  private BlobStore store;
  private BlobCache cache;

  @BeforeEach
  void connect(RealServices real) {
    services = real;
    services.inRedis(connection -> connection.sync().flushall());
    redis = services.redis(meters);
    store = stores.blobs(Clock.systemUTC(), meters);
    cache = new BlobCache(redis, store, meters);
  }

  private void useTheDefaultTimeout() {
    redis.close();
    meters = new SimpleMeterRegistry();
    redis = services.redis(meters, RedisSettings.DEFAULT_TIMEOUT);
    cache = new BlobCache(redis, store, meters);
  }

  @AfterEach
  void disconnect() {
    redis.close();
  }

  private byte[] chunk(int size, long seed) {
    byte[] bytes = new byte[size];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private String stored(byte[] raw) {
    return store.put(BlobKind.CHUNK, ByteBuffer.wrap(raw), Map.of()).id();
  }

  private double count(String name) {
    return meters.counter(name).count();
  }

  private static byte[] key(String id) {
    return ("trainyard:chunk:" + id).getBytes(StandardCharsets.US_ASCII);
  }

  @Test
  void storesAChunkInRedisForTheNextRead() {
    byte[] raw = chunk(2_000_000, 1);
    String id = stored(raw);

    CachedBlob first = cache.read(id);
    assertThat(first.inRedis().join()).isTrue();
    CachedBlob second = cache.read(id);

    assertThat(first.hit()).isFalse();
    assertThat(second.hit()).isTrue();
    assertThat(second.raw()).isEqualTo(ByteBuffer.wrap(raw));
    assertThat(count(MetricNames.CACHE_HITS)).isEqualTo(1);
    assertThat(count(MetricNames.CACHE_MISSES)).isEqualTo(1);
  }

  @Test
  void replacesADamagedValueInRedis() {
    byte[] raw = chunk(2_000_000, 2);
    String id = stored(raw);
    assertThat(cache.read(id).inRedis().join()).isTrue();
    services.inRedis(connection -> flip(connection, id));

    CachedBlob healed = cache.read(id);
    assertThat(healed.inRedis().join()).isTrue();

    assertThat(healed.raw()).isEqualTo(ByteBuffer.wrap(raw));
    assertThat(healed.hit()).isFalse();
    assertThat(count(MetricNames.CACHE_CORRUPT)).isEqualTo(1);
    assertThat(cache.read(id).hit()).isTrue();
  }

  private static void flip(StatefulRedisConnection<byte[], byte[]> connection, String id) {
    byte[] value = connection.sync().get(key(id));
    value[value.length / 2] ^= 1;
    connection.sync().set(key(id), value);
  }

  @Test
  void rejectsTheValueOfAnotherChunk() {
    byte[] raw = chunk(500_000, 3);
    String id = stored(raw);
    String other = stored(chunk(500_000, 4));
    assertThat(cache.read(other).inRedis().join()).isTrue();
    services.inRedis(
        connection -> connection.sync().set(key(id), connection.sync().get(key(other))));

    assertThat(cache.read(id).raw()).isEqualTo(ByteBuffer.wrap(raw));
    assertThat(count(MetricNames.CACHE_CORRUPT)).isEqualTo(1);
  }

  @Test
  void concurrentReadsOfAChunkShareOneRequest() {
    byte[] raw = chunk(4_500_000, 5);
    String id = stored(raw);
    CompletableFuture<Void> start = new CompletableFuture<>();
    List<CompletableFuture<CachedBlob>> readers = new ArrayList<>();
    var threads = java.util.concurrent.Executors.newFixedThreadPool(16);
    for (int i = 0; i < 16; i++) {
      readers.add(start.thenApplyAsync(go -> cache.read(id), threads));
    }

    start.complete(null);
    readers.forEach(reader -> assertThat(reader.join().raw()).isEqualTo(ByteBuffer.wrap(raw)));
    threads.shutdown();

    assertThat(count(MetricNames.CACHE_MISSES)).isEqualTo(1);
  }

  @Test
  void readsFromTheStoreWhileRedisIsDownAndThenFromRedisAgain() {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      ids.add(stored(chunk(300_000, 100 + i)));
    }
    ids.forEach(id -> assertThat(cache.read(id).inRedis().join()).isTrue());
    useTheDefaultTimeout();

    services.stopRedis();
    try {
      for (String id : ids) {
        assertThat(cache.read(id).hit()).isFalse();
      }
      assertThat(meters.get(StoreMetrics.CACHE_BREAKER).gauge().value()).isEqualTo(2);
    } finally {
      services.startRedis();
    }

    await()
        .untilAsserted(() -> {
          cache.read(ids.get(0)).inRedis().join();
          assertThat(cache.read(ids.get(0)).hit()).isTrue();
        });
    assertThat(meters.get(StoreMetrics.CACHE_BREAKER).gauge().value()).isZero();
  }

  @Test
  void findsTheCachedChunksOfALargeDataset() {
    String cached = stored(chunk(1_000, 6));
    assertThat(cache.read(cached).inRedis().join()).isTrue();
    List<String> ids = new ArrayList<>(List.of(cached));
    for (int i = 0; i < 5_000; i++) {
      ids.add("missing" + i);
    }

    for (int i = 0; i < 10; i++) {
      assertThat(cache.findCached(ids)).contains(Set.of(cached));
    }

    assertThat(meters.get(StoreMetrics.CACHE_BREAKER).gauge().value()).isZero();
    assertThat(count(StoreMetrics.CACHE_FAILURES)).isZero();
  }

  @Test
  void evictsTheLeastRecentlyUsedChunkWhenRedisIsFull() {
    services.inRedis(connection ->
        assertThat(connection.sync().configGet("maxmemory-policy"))
            .containsEntry("maxmemory-policy", "allkeys-lru"));
    services.inRedis(connection ->
        assertThat(connection.sync().configGet("maxmemory")).containsValue(Long.toString(FULL)));
    String old = stored(chunk(1_000_000, 200));
    String young = stored(chunk(1_000_000, 201));
    assertThat(cache.read(old).inRedis().join()).isTrue();
    assertThat(cache.read(old).hit()).isTrue();

    long before = evicted();
    try {
      // Redis measures idle time in whole seconds.
      await().pollDelay(Duration.ofSeconds(1)).until(() -> idleSeconds(old) >= 1);
      limitMemory(LOWERED);
      services.inRedis(BlobCacheIT::fill);
      assertThat(cache.read(young).inRedis().join()).isTrue();

      assertThat(evicted()).isGreaterThan(before);
      assertThat(cache.read(young).hit()).isTrue();
      assertThat(cache.read(old).hit()).isFalse();
    } finally {
      limitMemory(FULL);
      services.inRedis(connection -> connection.sync().flushall());
    }
  }

  private void limitMemory(long bytes) {
    services.inRedis(connection -> connection.sync().configSet("maxmemory", Long.toString(bytes)));
  }

  /**
   * Writes three times the capacity of Redis, which evicts the oldest of a few sampled keys, not of
   * all.
   */
  private static void fill(StatefulRedisConnection<byte[], byte[]> connection) {
    byte[] value = new byte[1 << 20];
    for (int i = 0; i < 3 * LOWERED / value.length; i++) {
      connection.sync().set(("filler " + i).getBytes(StandardCharsets.US_ASCII), value);
    }
  }

  private long idleSeconds(String id) {
    long[] seconds = new long[1];
    services.inRedis(connection -> seconds[0] = connection.sync().objectIdletime(key(id)));
    return seconds[0];
  }

  private long evicted() {
    long[] keys = new long[1];
    services.inRedis(connection ->
        keys[0] =
            connection
                .sync()
                .info("stats")
                .lines()
                .filter(line -> line.startsWith("evicted_keys:"))
                .mapToLong(line -> Long.parseLong(line.substring(13).strip()))
                .sum());
    return keys[0];
  }
}
