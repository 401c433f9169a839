package io.trainyard.node.cache;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.store.blob.BlobCompression;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.EncodedBlob;
import io.trainyard.store.cache.ChunkCache;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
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
 * Reads chunks of datasets from the cache, or else from the store, and then caches them. Checks the
 * hash of each chunk. Concurrent reads of one chunk share one request. Blocking; failures are
 * TrainyardExceptions and never come from the cache. Safe for use by any thread.
 */
public final class BlobCache {
  private static final Logger log = LoggerFactory.getLogger(BlobCache.class);

  private final ChunkCache cache;
  private final BlobStore store;
  private final Counter hits;
  private final Counter misses;
  private final Counter corrupt;
  private final Timer fromCache;
  private final Timer fromStore;
  private final Timer decoding;
  private final ConcurrentMap<String, CompletableFuture<CachedBlob>> pendingReads =
      new ConcurrentHashMap<>();

  public BlobCache(ChunkCache cache, BlobStore store, MeterRegistry meters) {
    this.cache = cache;
    this.store = store;
    this.hits = meters.counter(MetricNames.CACHE_HITS);
    this.misses = meters.counter(MetricNames.CACHE_MISSES);
    this.corrupt = meters.counter(MetricNames.CACHE_CORRUPT);
    this.fromCache = meters.timer(MetricNames.CHUNK_READ, MetricNames.SOURCE, "redis");
    this.fromStore = meters.timer(MetricNames.CHUNK_READ, MetricNames.SOURCE, store.source());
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

  /** Like {@link #read}, for callers that need only the bytes. They must not be modified. */
  public byte[] bytes(String id) {
    return Checksums.toArray(read(id).raw());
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

  /** Returns the chunks among these that Redis has; empty if Redis does not answer. */
  public Optional<Set<String>> findCached(Collection<String> ids) {
    return cache.findCached(ids);
  }

  /** Says where the chunks came from, for the log of a run. */
  public String describeReads(long hits, long misses) {
    return cache.describeReads(hits, misses);
  }

  public CompletableFuture<Boolean> evict(String id) {
    return cache.evict(id);
  }

  private CachedBlob fetch(String id, IntFunction<byte[]> arrays) {
    Optional<CachedBlob> cached = fromCache(id, arrays);
    if (cached.isPresent()) {
      hits.increment();
      return cached.get();
    }
    misses.increment();
    return fromStore(id, arrays);
  }

  private Optional<CachedBlob> fromCache(String id, IntFunction<byte[]> arrays) {
    long start = System.nanoTime();
    Optional<byte[]> bytes = cache.get(id);
    if (bytes.isEmpty()) {
      return Optional.empty();
    }
    fromCache.record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
    EncodedBlob blob = new EncodedBlob(id, BlobCompression.ZSTD, ByteBuffer.wrap(bytes.get()));
    Optional<ByteBuffer> raw = raw(blob, arrays);
    if (raw.isEmpty()) {
      corrupt.increment();
      // The write to Redis may be skipped, and then the damaged value would stay for the next
      // reader.
      var _ = cache.evict(id);
      log.atWarn()
          .addKeyValue("chunk", id)
          .log("A chunk in Redis was damaged; it is read from Cassandra");
    }
    return raw.map(whole ->
        new CachedBlob(whole, true, bytes.get().length, CompletableFuture.completedFuture(true)));
  }

  private CachedBlob fromStore(String id, IntFunction<byte[]> arrays) {
    long start = System.nanoTime();
    EncodedBlob blob =
        store
            .read(id)
            .orElseThrow(() ->
                new TrainyardException(
                    ErrorCode.DATASET_NOT_FOUND, "Chunk %s is no longer stored.".formatted(id)));
    fromStore.record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
    Optional<ByteBuffer> raw = raw(blob, arrays);
    if (raw.isEmpty()) {
      blob = store.repair(id);
      raw = raw(blob, arrays);
    }
    CompletableFuture<Boolean> inRedis = cache.put(id, Checksums.toArray(blob.bytes()));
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

  /** Loads chunks into Redis, one at a time, so as not to slow down the reads of workers. */
  public WarmAnswer warm(String name, List<String> chunks) {
    long start = System.nanoTime();
    long bytes = 0;
    int hits = 0;
    int missing = 0;
    for (String chunk : chunks) {
      CachedBlob blob = read(chunk);
      bytes += blob.storedBytes();
      hits += blob.hit() ? 1 : 0;
      missing += inRedis(blob) ? 0 : 1;
    }
    if (missing > 0) {
      throw new TrainyardException(
          ErrorCode.REDIS_UNAVAILABLE,
          "Redis did not store %d of %d chunks. Is it up? See /health."
              .formatted(missing, chunks.size()));
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    return new WarmAnswer(
        "warmed", name, chunks.size(), bytes, hits, chunks.size() - hits, seconds);
  }

  private static boolean inRedis(CachedBlob blob) {
    return blob.inRedis().completeOnTimeout(false, 2, TimeUnit.SECONDS).join();
  }
}
