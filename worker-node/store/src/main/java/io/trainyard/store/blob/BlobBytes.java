package io.trainyard.store.blob;

import java.util.List;

/**
 * The stored bytes of blobs, as the garbage collection needs them. Times are in microseconds.
 * Blocking; thread-safe.
 */
public interface BlobBytes {
  /** The ids of all blobs that have bytes, also without a record. Slow. */
  List<String> ids();

  /** Returns 0 if the blob has no bytes. */
  long newestWriteTime(String id);

  /** Deletes the bytes unless they were written after this time. */
  void deleteWrittenUntil(String id, long time);
}
