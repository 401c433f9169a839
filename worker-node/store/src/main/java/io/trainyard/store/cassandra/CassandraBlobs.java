package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.blob.BlobBytes;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobRecords;
import io.trainyard.store.blob.BlobStorage;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.blob.EncodedBlob;
import io.trainyard.store.blob.TimestampedBlobRecord;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import io.trainyard.store.cassandra.session.SlowStoreRetry;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores blobs in parts, as the rows of a replicated Cassandra table. */
public final class CassandraBlobs implements BlobStorage {
  private static final Logger log = LoggerFactory.getLogger(CassandraBlobs.class);
  private static final SlowStoreRetry RETRY = SlowStoreRetry.REAL_TIME;

  private final CassandraSession session;
  private final BlobTable blobTable;
  private final BlobPartTable partTable;
  private final DamagedBlobRepair repair;
  private final BlobReader reader;
  private final RepairMarks repairMarks;

  public CassandraBlobs(CassandraSession session, Clock clock, MeterRegistry meters) {
    this.session = session;
    this.blobTable = new BlobTable(session);
    this.partTable = new BlobPartTable(session);
    this.repairMarks = new RepairMarks(session);

    this.repair = new DamagedBlobRepair(partTable, id -> recordLoss(id, clock.instant()), meters);
    this.reader = new BlobReader(partTable, repair);
  }

  @Override
  public String name() {
    return "cassandra";
  }

  @Override
  public int replicas() {
    return session.replicas();
  }

  @Override
  public <T> T patiently(Supplier<T> request) {
    return RETRY.call(request);
  }

  @Override
  public Optional<BlobRecord> find(String id) {
    return confirmAbsence(id, blobTable.find(id));
  }

  private Optional<BlobRecord> confirmAbsence(
      String id, QuorumResult<Optional<BlobRecord>> result) {
    if (result.value().isPresent() || result.quorum()) {
      return result.value();
    }
    try {
      // The one node that answered may have missed the write.
      return blobTable.findWithQuorum(id).map(TimestampedBlobRecord::blob);
    } catch (TrainyardException e) {
      throw new TrainyardException(
          ErrorCode.CASSANDRA_UNAVAILABLE,
          "Blob %s is not on the Cassandra nodes that are up; it may be on another one."
              .formatted(id),
          e);
    }
  }

  @Override
  public Optional<BlobRecord> findQuickly(String id) {
    return RETRY.call(() -> blobTable.find(id)).value();
  }

  @Override
  public boolean writeBytes(String id, BlobContent stored) throws IOException {
    return partTable.write(id, stored);
  }

  /** A mark for repair comes first: a superfluous mark does no harm. */
  @Override
  public BlobRecord writeRecord(BlobRecord blob) {
    if (blob.underReplicated()) {
      repairMarks.add(RepairMarks.Kind.BLOB, blob.id());
    }
    return RETRY.call(() -> blobTable.write(blob)) || blob.underReplicated()
        ? blob
        : writeRecord(blob.withUnderReplicated(true));
  }

  @Override
  public Optional<EncodedBlob> read(String id) {
    // Requests the record and the first parts at once: most blobs have no more parts than these.
    CompletionStage<QuorumResult<List<Row>>> first = partTable.read(id, 0);
    Optional<BlobRecord> found = Optional.empty();
    try {
      found = find(id);
    } finally {
      if (found.isEmpty()) {
        CassandraSession.awaitEnd(first);
      }
    }
    if (found.isEmpty()) {
      return Optional.empty();
    }
    BlobRecord blob = found.get();
    try {
      return Optional.of(reader.readAll(blob, first));
    } catch (CorruptBlobException e) {
      return Optional.of(repair.repair(blob).readAll());
    }
  }

  @Override
  public EncodedBlob repair(BlobRecord blob) {
    return repair.repair(blob).readAll();
  }

  /** Repairs a blob of any size, whose parts can be read afterwards. */
  IntactBlob repairReplicas(String id) {
    return repair.repair(find(id).orElseThrow(() -> new CorruptBlobException(id, "it is gone")));
  }

  /** Makes the next put() write the bytes again, and the master report the blob as lost. */
  private void recordLoss(String id, Instant now) {
    try {
      repairMarks.add(RepairMarks.Kind.LOST, id);
      blobTable.findWithQuorum(id).ifPresent(row -> blobTable.markDamaged(row, now));
    } catch (TrainyardException e) {
      log.atWarn()
          .addKeyValue("blob", id)
          .setCause(e)
          .log("The loss of a blob could not be recorded");
    }
  }

  @Override
  public void copyTo(BlobRecord blob, OutputStream out) throws IOException {
    reader.copyTo(blob, out);
  }

  @Override
  public void verify(BlobRecord blob) {
    reader.verify(blob);
  }

  @Override
  public InputStream open(BlobRecord blob) {
    return reader.open(blob);
  }

  @Override
  public void remove(String id) {
    CassandraSession.await(blobTable.delete(id));
    CassandraSession.await(partTable.delete(id));
  }

  @Override
  public BlobRecords records() {
    return blobTable;
  }

  @Override
  public BlobBytes bytes() {
    return partTable;
  }

  BlobTable blobTable() {
    return blobTable;
  }

  BlobPartTable partTable() {
    return partTable;
  }
}
