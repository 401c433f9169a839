package io.trainyard.store.cassandra;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.StoreMetrics;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobReferences;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.blob.TimestampedBlobRecord;
import io.trainyard.store.cassandra.RepairMarks.Kind;
import io.trainyard.store.cassandra.RepairMarks.Mark;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import io.trainyard.store.table.DatasetTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores missing replicas of what was written while a node was down, as soon as there is a
 * quorum, and removes its mark. Writes with the timestamp that it read, so it never reverts a newer
 * write or deletion. Runs only on the master; one thread calls {@link #tick}, which blocks.
 */
public final class MissingReplicaRepair {
  private static final Logger log = LoggerFactory.getLogger(MissingReplicaRepair.class);

  /** A mark is set before its record is written, so a mark without a record is kept this long. */
  private static final Duration EARLY_MARK_DELAY = Duration.ofMinutes(1);

  private static final Duration FAILURE_DELAY = Duration.ofMinutes(5);

  /** Delay for a dataset that waits for its blobs, and for a lost blob that may be stored again. */
  private static final Duration SHORT_DELAY = Duration.ofSeconds(10);

  private final CassandraSession session;
  private final CassandraBlobs blobs;
  private final CassandraDatasets datasets;
  private final BlobReferences references;
  private final RepairMarks repairMarks;
  private final MissingPartCopier partCopier;
  private final MeterRegistry meters;
  private final LongSupplier nanoTime;
  private final AtomicInteger underReplicated = new AtomicInteger();
  private final AtomicInteger lost = new AtomicInteger();
  private final Map<Mark, Long> notBefore = new HashMap<>();
  private boolean rowsChecked;

  /** The outcome of one try. Names of outcomes are labels of a metric. */
  private enum Outcome {
    COPIED,
    GONE,
    LOST,
    FAILED,
    WAITING,
    EARLY
  }

  /**
   * @param nanoTime a monotonic clock
   */
  public MissingReplicaRepair(
      CassandraSession session,
      CassandraBlobs blobs,
      CassandraDatasets datasets,
      BlobReferences references,
      MeterRegistry meters,
      LongSupplier nanoTime) {
    this.session = session;
    this.blobs = blobs;
    this.datasets = datasets;
    this.references = references;
    this.repairMarks = new RepairMarks(session);
    this.partCopier = new MissingPartCopier(blobs.bytes(), blobs::repairReplicas);
    this.meters = meters;
    this.nanoTime = nanoTime;
    Gauge.builder(StoreMetrics.UNDER_REPLICATED, underReplicated, AtomicInteger::get)
        .register(meters);
    Gauge.builder(StoreMetrics.BLOBS_LOST, lost, AtomicInteger::get).register(meters);
  }

  /** Restores missing replicas; without a quorum it only counts them. */
  public void tick() {
    try {
      repair();
    } catch (TrainyardException e) {
      log.atInfo()
          .addKeyValue("why", String.valueOf(e.getMessage()))
          .log("Missing replicas cannot be restored yet");
    }
  }

  private void repair() {
    QuorumResult<List<Mark>> known = repairMarks.list();
    if (!known.quorum()) {
      // A node that has just restarted may not have all marks.
      underReplicated.accumulateAndGet(countUnderReplicated(known.value()), Math::max);
      return;
    }
    List<Mark> found = rowsChecked ? count(known.value()) : markFromRows();
    notBefore.keySet().retainAll(found);
    if (found.isEmpty()) {
      return;
    }
    ofKind(found, Kind.BLOB).filter(this::isDue).forEach(mark -> repair(mark, found));
    List<Mark> remaining = listMarks();
    ofKind(remaining, Kind.LOST).filter(this::isDue).forEach(this::checkLostBlob);
    ofKind(remaining, Kind.DATASET).filter(this::isDue).forEach(mark -> repair(mark, remaining));
    listMarks();
  }

  private List<Mark> listMarks() {
    return count(repairMarks.list().value());
  }

  private List<Mark> count(List<Mark> found) {
    underReplicated.set(countUnderReplicated(found));
    lost.set(found.size() - countUnderReplicated(found));
    return found;
  }

  private static int countUnderReplicated(List<Mark> found) {
    return Math.toIntExact(found.stream().filter(mark -> mark.kind() != Kind.LOST).count());
  }

  private static Stream<Mark> ofKind(List<Mark> found, Kind kind) {
    return found.stream().filter(mark -> mark.kind() == kind);
  }

  /** Adds marks for records that were written before the table of marks existed; lists all. */
  private List<Mark> markFromRows() {
    blobs.records().allWithQuorum().stream()
        .map(TimestampedBlobRecord::blob)
        .filter(blob -> blob.underReplicated() || blob.isDamaged())
        .forEach(blob -> repairMarks.add(blob.isDamaged() ? Kind.LOST : Kind.BLOB, blob.id()));
    datasets.allWithQuorum().stream()
        .map(DatasetTable.DatasetRow::view)
        .filter(view -> view.copies() < session.replicas())
        .forEach(view -> repairMarks.add(Kind.DATASET, view.id()));
    rowsChecked = true;
    return listMarks();
  }

  private boolean isDue(Mark mark) {
    Long time = notBefore.get(mark);
    return time == null || nanoTime.getAsLong() - time >= 0;
  }

  /**
   * If the blob is still lost, records which datasets reference it. Otherwise removes its mark, and
   * marks the datasets again that could not get all replicas because of it.
   */
  private void checkLostBlob(Mark mark) {
    Optional<TimestampedBlobRecord> row = blobs.records().findWithQuorum(mark.id());
    if (row.isPresent() && row.get().blob().isDamaged()) {
      recordReferences(row.get());
      postpone(mark, SHORT_DELAY);
      return;
    }
    references.datasetsUsing(mark.id()).stream()
        .filter(dataset -> dataset.copies() < session.replicas())
        .forEach(dataset -> repairMarks.add(Kind.DATASET, dataset.id()));
    repairMarks.remove(mark);
  }

  /** This is done only once, because it reads manifests. */
  private void recordReferences(TimestampedBlobRecord lost) {
    if (!lost.blob().attributes().containsKey(BlobRecord.REFERENCED_BY)) {
      List<DatasetView> datasets = references.datasetsUsing(lost.blob().id());
      blobs.records().recordReferences(lost, datasets.stream().map(DatasetView::name).toList());
    }
  }

  private void repair(Mark mark, List<Mark> all) {
    Outcome outcome = tryRepair(mark, all);
    switch (outcome) {
      case COPIED, GONE, LOST -> repairMarks.remove(mark);
      case FAILED -> postpone(mark, FAILURE_DELAY);
      case WAITING -> postpone(mark, SHORT_DELAY);
      case EARLY -> postpone(mark, EARLY_MARK_DELAY);
    }
    if (outcome != Outcome.EARLY && outcome != Outcome.WAITING) {
      meters
          .counter(
              StoreMetrics.SCRUBBED, StoreMetrics.OUTCOME, outcome.name().toLowerCase(Locale.ROOT))
          .increment();
    }
  }

  private void postpone(Mark mark, Duration time) {
    notBefore.put(mark, nanoTime.getAsLong() + time.toNanos());
  }

  private Outcome tryRepair(Mark mark, List<Mark> all) {
    try {
      return mark.kind() == Kind.BLOB ? copyBlob(mark) : copyDataset(mark, all);
    } catch (CorruptBlobException e) {
      // Marks the blob here, as the reader that found the damage may have failed to.
      repairMarks.add(Kind.LOST, e.blobId());
      return Outcome.LOST;
    } catch (TrainyardException e) {
      if (e.code() == ErrorCode.CASSANDRA_UNAVAILABLE) {
        throw e;
      }
      log.atError()
          .addKeyValue("blob", mark.id())
          .setCause(e)
          .log("A missing replica cannot be restored");
      return Outcome.FAILED;
    }
  }

  /**
   * A dataset has as many copies as the blob with the fewest. If one of its blobs is lost, the
   * dataset is marked again when that blob is stored again; other datasets do not wait for it.
   */
  private Outcome copyDataset(Mark mark, List<Mark> all) {
    boolean alone = ofKind(all, Kind.DATASET).count() == all.size();
    Set<String> blobIds = alone ? Set.of() : references.blobsOf(mark.id());
    if (ofKind(all, Kind.LOST).anyMatch(other -> blobIds.contains(other.id()))) {
      return Outcome.LOST;
    }
    if (ofKind(all, Kind.BLOB).anyMatch(other -> blobIds.contains(other.id()))) {
      return Outcome.WAITING;
    }
    return datasets.writeToAllReplicas(mark.id()) ? Outcome.COPIED : Outcome.GONE;
  }

  private Outcome copyBlob(Mark mark) {
    Optional<TimestampedBlobRecord> row = blobs.records().findWithQuorum(mark.id());
    if (row.isEmpty() || !row.get().blob().underReplicated()) {
      return notBefore.containsKey(mark) ? Outcome.GONE : Outcome.EARLY;
    }
    partCopier.copyToAllReplicas(row.get().blob());
    blobs.records().writeToAllReplicas(row.get());
    return Outcome.COPIED;
  }
}
