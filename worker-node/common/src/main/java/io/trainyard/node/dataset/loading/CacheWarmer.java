package io.trainyard.node.dataset.loading;

import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.cache.CachedBlob;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Loads the chunks of a dataset into Redis. Blocking; safe for use by any thread. */
public record CacheWarmer(BlobCache cache) {

  /** Reads one chunk at a time, so as not to slow down the reads of workers. */
  public WarmAnswer warm(String name, List<String> chunks) {
    long start = System.nanoTime();
    long bytes = 0;
    int hits = 0;
    int missing = 0;
    for (String chunk : chunks) {
      CachedBlob blob = cache.read(chunk);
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
