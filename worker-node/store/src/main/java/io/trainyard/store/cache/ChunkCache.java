package io.trainyard.store.cache;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Holds the stored bytes of chunks for a while. Its failures are not thrown. Thread-safe. */
public interface ChunkCache {
  /** Returns empty if the cache does not have the chunk, or does not answer in time. */
  Optional<byte[]> get(String blobId);

  /** Stores in the background. Returns whether the next read will be as fast as it can be. */
  CompletableFuture<Boolean> put(String blobId, byte[] bytes);

  /** Removes in the background. Returns whether the chunk is gone. */
  CompletableFuture<Boolean> evict(String blobId);

  /** The ids that the cache has, without counting as use; empty if that is not known. */
  Optional<Set<String>> findCached(Collection<String> blobIds);

  /** Says where the chunks came from that this cache had and lacked, for the log of a run. */
  String describeReads(long hits, long misses);
}
