package io.trainyard.store.embedded;

import io.trainyard.store.cache.ChunkCache;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Holds nothing, because the operating system caches the file of each chunk that was read. */
final class SystemFileCache implements ChunkCache {
  @Override
  public Optional<byte[]> get(String blobId) {
    return Optional.empty();
  }

  @Override
  public CompletableFuture<Boolean> put(String blobId, byte[] bytes) {
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public CompletableFuture<Boolean> evict(String blobId) {
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public Optional<Set<String>> findCached(Collection<String> blobIds) {
    return Optional.of(Set.of());
  }

  @Override
  public String describeReads(long hits, long misses) {
    return "read " + (hits + misses) + " chunks from their files";
  }
}
