package io.trainyard.store.blob;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Counts blobs without a reference. Blocking. Safe for use by any thread. */
public final class UnreferencedBlobCounter {
  private final BlobRecords records;
  private final List<Supplier<Set<String>>> references;
  private final Clock clock;

  /**
   * @param references each returns all ids that are referenced, or throws
   */
  public UnreferencedBlobCounter(
      BlobStore blobs, List<Supplier<Set<String>>> references, Clock clock) {
    this.records = blobs.storage().records();
    this.references = List.copyOf(references);
    this.clock = clock;
  }

  /** Counts those stored over a day ago; throws CASSANDRA_UNAVAILABLE without a quorum. */
  public int count() {
    Instant yesterday = clock.instant().minus(BlobRetention.USUAL.untilDeletion());
    // Lists the blobs first, so that the list has none that are stored but not yet referenced.
    List<TimestampedBlobRecord> old =
        records.allWithQuorum().stream()
            .filter(version -> version.blob().storedAt().isBefore(yesterday))
            .toList();
    if (old.isEmpty()) {
      return 0;
    }
    Set<String> referenced = BlobGarbageCollector.referencedIds(references);
    return Math.toIntExact(
        old.stream().filter(version -> !referenced.contains(version.blob().id())).count());
  }
}
