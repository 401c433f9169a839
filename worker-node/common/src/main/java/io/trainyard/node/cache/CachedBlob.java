package io.trainyard.node.cache;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * The result of reading a blob.
 *
 * @param raw the raw bytes, which match the id; must not be modified
 * @param hit whether the blob came from Redis
 * @param inRedis completes with whether Redis has the blob now; never fails
 */
public record CachedBlob(
    ByteBuffer raw, boolean hit, int storedBytes, CompletableFuture<Boolean> inRedis) {

  CachedBlob duplicate() {
    return new CachedBlob(raw.duplicate(), hit, storedBytes, inRedis);
  }
}
