package io.trainyard.store.blob;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The records of blobs, as the garbage collection needs them. Every answer is up to date, or the
 * method throws. A mark never replaces a newer write of the record. Blocking; thread-safe.
 */
public interface BlobRecords {
  Optional<TimestampedBlobRecord> findWithQuorum(String id);

  List<TimestampedBlobRecord> allWithQuorum();

  /** The next put() writes the bytes again and removes the mark. */
  void markUnreferenced(TimestampedBlobRecord version, Instant now);

  void unmarkUnreferenced(TimestampedBlobRecord version, Instant now);

  /** Deletes the record unless it was written after this time in microseconds. */
  void deleteWrittenUntil(String id, long time);
}
