package io.trainyard.node.cache;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.store.BlobCompression;
import io.trainyard.node.store.BlobStore;
import io.trainyard.node.store.Checksums;
import io.trainyard.node.store.EncodedBlob;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads chunks of datasets from Redis, or else from Cassandra, and then stores them in Redis.
 * Checks the hash of each chunk. Concurrent reads of one chunk share one request. Blocking;
 * failures are TrainyardExceptions and never come from Redis. Safe for use by any thread.
 */
public final class BlobCache {
  private static final Logger log = LoggerFactory.getLogger(BlobCache.class);

  private final RedisCache redis;
  private final BlobStore store;
  private final Counter hits;
  private final Counter misses;
  private final Counter corrupt;
  private final Timer fromRedis;
  private final Timer fromCassandra;
  private final Timer decoding;
  private final ConcurrentMap<String, CompletableFuture<CachedBlob>> pendingReads =
      new ConcurrentHashMap<>();

  public BlobCache(RedisCache redis, BlobStore store, MeterRegistry meters) {
    this.redis = redis;
    this.store = store;
    this.hits = meters.counter(MetricNames.CACHE_HITS);
    this.misses = meters.counter(MetricNames.CACHE_MISSES);
    this.corrupt = meters.counter(MetricNames.CACHE_CORRUPT);
    this.fromRedis = meters.timer(MetricNames.CHUNK_READ, MetricNames.SOURCE, "redis");
    this.fromCassandra = meters.timer(MetricNames.CHUNK_READ, MetricNames.SOURCE, "cassandra");
    this.decoding = meters.timer(MetricNames.CHUNK_DECODE);
  }

  /** Returns the raw bytes of a chunk. */
  public CachedBlob read(String id) {
    CompletableFuture<CachedBlob> result = new CompletableFuture<>();
    CompletableFuture<CachedBlob> pending = pendingReads.putIfAbsent(id, result);
    if (pending != null) {
      return join(pending).duplicate();
    }
    try {
      CachedBlob blob = fetch(id, byte[]::new);
      result.complete(blob);
      return blob.duplicate();
    } catch (RuntimeException | Error e) {
      // Readers that wait for this request must fail on an OutOfMemoryError, too.
      result.completeExceptionally(e);
      throw e;
    } finally {
      pendingReads.remove(id, result);
    }
  }

  /**
   * Returns the raw bytes of a chunk in an array of their length from {@code arrays}. Shares no
   * request with other readers, so the caller may overwrite the array later.
   */
  public CachedBlob readInto(String id, IntFunction<byte[]> arrays) {
    return fetch(id, arrays);
  }

  private static CachedBlob join(CompletableFuture<CachedBlob> pending) {
    try {
      return pending.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof TrainyardException known) {
        throw known;
      }
      throw e;
    }
  }

  /** The chunks among these that Redis has; empty if Redis does not answer. */
  public Optional<Set<String>> findCached(Collection<String> ids) {
    return redis.findCached(ids);
  }

  public CompletableFuture<Boolean> evict(String id) {
    return redis.evict(id);
  }

  private CachedBlob fetch(String id, IntFunction<byte[]> arrays) {
    Optional<CachedBlob> cached = fromRedis(id, arrays);
    if (cached.isPresent()) {
      hits.increment();
      return cached.get();
    }
    misses.increment();
    return fromCassandra(id, arrays);
  }

  private Optional<CachedBlob> fromRedis(String id, IntFunction<byte[]> arrays) {
    long start = System.nanoTime();
    Optional<byte[]> bytes = redis.get(id);
    if (bytes.isEmpty()) {
      return Optional.empty();
    }
    fromRedis.record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
    EncodedBlob blob = new EncodedBlob(id, BlobCompression.ZSTD, ByteBuffer.wrap(bytes.get()));
    Optional<ByteBuffer> raw = raw(blob, arrays);
    if (raw.isEmpty()) {
      corrupt.increment();
      // The write to Redis may be skipped, and then the damaged value would stay for the next
      // reader.
      var unused = redis.evict(id);
      log.atWarn()
          .addKeyValue("chunk", id)
          .log("A chunk in Redis was damaged; it is read from Cassandra");
    }
    return raw.map(
        whole ->
            new CachedBlob(
                whole, true, bytes.get().length, CompletableFuture.completedFuture(true)));
  }

  private CachedBlob fromCassandra(String id, IntFunction<byte[]> arrays) {
    long start = System.nanoTime();
    EncodedBlob blob =
        store
            .read(id)
            .orElseThrow(
                () ->
                    new TrainyardException(
                        ErrorCode.DATASET_NOT_FOUND,
                        "Chunk %s is no longer stored.".formatted(id)));
    fromCassandra.record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
    Optional<ByteBuffer> raw = raw(blob, arrays);
    if (raw.isEmpty()) {
      blob = store.repair(id);
      raw = raw(blob, arrays);
    }
    CompletableFuture<Boolean> inRedis = redis.put(id, Checksums.toArray(blob.bytes()));
    return new CachedBlob(raw.orElseThrow(), false, blob.bytes().remaining(), inRedis);
  }

  private Optional<ByteBuffer> raw(EncodedBlob blob, IntFunction<byte[]> arrays) {
    long start = System.nanoTime();
    try {
      return blob.raw(arrays);
    } finally {
      decoding.record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
    }
  }
}
