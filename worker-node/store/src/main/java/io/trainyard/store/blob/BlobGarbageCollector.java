package io.trainyard.store.blob;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.StoreMetrics;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes blobs that were given up, and have had no reference for their {@link BlobRetention}. Runs
 * only on the master and only with a quorum. Deletes with the timestamp of what it read, so newer
 * writes survive. One thread calls the methods, which block.
 */
public final class BlobGarbageCollector {
  private static final Logger log = LoggerFactory.getLogger(BlobGarbageCollector.class);

  private final BlobRecords records;
  private final BlobStore store;
  private final List<Supplier<Set<String>>> references;
  private final BlobRetention retention;
  private final Clock clock;
  private final Counter markedCounter;
  private final Counter deletedCounter;
  private final Counter unmarkedCounter;

  /**
   * @param references each returns all ids that are referenced, or throws, and then nothing is
   *     deleted
   */
  public BlobGarbageCollector(
      BlobStore blobs,
      List<Supplier<Set<String>>> references,
      BlobRetention retention,
      Clock clock,
      MeterRegistry meters) {
    this.records = blobs.storage().records();
    this.store = blobs;
    this.references = List.copyOf(references);
    this.retention = retention;
    this.clock = clock;
    this.markedCounter =
        meters.counter(StoreMetrics.BLOBS_COLLECTED, StoreMetrics.OUTCOME, "noticed");
    this.deletedCounter =
        meters.counter(StoreMetrics.BLOBS_COLLECTED, StoreMetrics.OUTCOME, "removed");
    this.unmarkedCounter =
        meters.counter(StoreMetrics.BLOBS_COLLECTED, StoreMetrics.OUTCOME, "kept");
  }

  /** Looks at all blobs. Does nothing if there is no quorum or the references are not known. */
  public void tick() {
    postponeOnFailure(this::collectAll);
  }

  /** Like {@link #tick}, but reads only the records of dropped checkpoints, so it can run often. */
  public void tickDroppedCheckpoints() {
    postponeOnFailure(this::collectDropped);
  }

  private static void postponeOnFailure(Runnable collection) {
    try {
      collection.run();
    } catch (TrainyardException e) {
      log.atInfo()
          .addKeyValue("why", String.valueOf(e.getMessage()))
          .log("Garbage collection of blobs is postponed");
    }
  }

  private void collectAll() {
    Instant now = clock.instant();
    List<TimestampedBlobRecord> blobs = records.allWithQuorum();
    Set<String> referenced = referencedIds(references);
    referenced.addAll(retention.evidence().chunksOfLostDatasets());
    GarbageCollectionPlan plan = collect(blobs, referenced, now);
    if (!plan.mark().isEmpty() || !plan.delete().isEmpty()) {
      log.atInfo()
          .addKeyValue("blobs", blobs.size())
          .addKeyValue("marked", plan.mark().size())
          .addKeyValue("deleted", plan.delete().size())
          .log("Garbage collection of blobs ran");
    }
  }

  private void collectDropped() {
    Instant now = clock.instant();
    List<TimestampedBlobRecord> stored = new ArrayList<>();
    for (String id : retention.dropped().ids()) {
      records
          .findWithQuorum(id)
          .filter(version -> retention.isDropped(version.blob()))
          .ifPresentOrElse(stored::add, () -> retention.dropped().remove(id));
    }
    if (!stored.isEmpty()) {
      collect(stored, referencedIds(references), now);
    }
  }

  private GarbageCollectionPlan collect(
      List<TimestampedBlobRecord> blobs, Set<String> referenced, Instant now) {
    GarbageCollectionPlan plan = GarbageCollectionPlan.of(blobs, referenced, retention, now);
    plan.mark().forEach(version -> mark(version, now));
    plan.unmark().forEach(version -> unmark(version, now));
    plan.delete().forEach(version -> delete(version, now));
    return plan;
  }

  static Set<String> referencedIds(List<Supplier<Set<String>>> references) {
    Set<String> referenced = new HashSet<>();
    references.forEach(source -> referenced.addAll(source.get()));
    return referenced;
  }

  private void mark(TimestampedBlobRecord version, Instant now) {
    records.markUnreferenced(version, now);
    markedCounter.increment();
  }

  private void unmark(TimestampedBlobRecord version, Instant now) {
    records.unmarkUnreferenced(version, now);
    unmarkedCounter.increment();
  }

  private void delete(TimestampedBlobRecord version, Instant now) {
    String id = version.blob().id();
    Optional<TimestampedBlobRecord> current =
        records
            .findWithQuorum(id)
            .filter(found -> GarbageCollectionPlan.isExpired(found, retention, now));
    if (current.isEmpty()) {
      return;
    }
    store.deleteMarked(current.get());
    deletedCounter.increment();
  }
}
