package io.trainyard.store.blob;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Counts blobs without a reference. Blocking. Safe for use by any thread.
 *
 * @param references each returns all ids that are referenced, or throws
 */
public record UnreferencedBlobCounter(
    BlobStore blobs, List<Supplier<Set<String>>> references, Clock clock) {

  /** Counts those stored over a day ago; throws CASSANDRA_UNAVAILABLE without a quorum. */
  public int count() {
    Instant yesterday = clock.instant().minus(BlobRetention.USUAL.untilDeletion());
    // Lists the blobs first, so that the list has none that are stored but not yet referenced.
    List<BlobRecord> old =
        blobs.all().stream().filter(blob -> blob.storedAt().isBefore(yesterday)).toList();
    if (old.isEmpty()) {
      return 0;
    }
    Set<String> referenced = BlobGarbageCollector.referencedIds(references);
    return Math.toIntExact(old.stream().filter(blob -> !referenced.contains(blob.id())).count());
  }
}
