package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStorage;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.blob.EncodedBlob;
import io.trainyard.store.blob.TimestampedBlobRecord;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import io.trainyard.store.cassandra.session.SlowStoreRetry;
import io.trainyard.system.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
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
  private final RepairMarks repairMarks;

  public CassandraBlobs(CassandraSession session, Clock clock, MeterRegistry meters) {
    this.session = session;
    this.blobTable = new BlobTable(session);
    this.partTable = new BlobPartTable(session);
    this.repairMarks = new RepairMarks(session);

    this.repair = new DamagedBlobRepair(partTable, id -> recordLoss(id, clock.instant()), meters);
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
      return Optional.of(partTable.readAll(blob, first));
    } catch (CorruptBlobException e) {
      return Optional.of(repair(blob));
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

  /** Copies part by part, repairs damaged parts first and checks the whole at the end. */
  @Override
  public void copyTo(BlobRecord blob, OutputStream out) throws IOException {
    if (!copyParts(blob, out)) {
      repair.repair(blob);
      throw new CorruptBlobException(blob.id(), "its bytes had another hash; it has been repaired");
    }
  }

  /** Checks each part and the whole, and repairs what is damaged. */
  @Override
  public void verify(BlobRecord blob) {
    try {
      if (!copyParts(blob, OutputStream.nullOutputStream())) {
        repair.repair(blob);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("nothing is written", e);
    }
  }

  /** Reads a few parts at a time, and repairs damaged ones. */
  @Override
  public InputStream open(BlobRecord blob) {
    return new PartInputStream(new RepairedParts(blob));
  }

  @Override
  public void remove(String id) {
    CassandraSession.await(blobTable.delete(id));
    CassandraSession.await(partTable.delete(id));
  }

  @Override
  public BlobTable records() {
    return blobTable;
  }

  @Override
  public BlobPartTable bytes() {
    return partTable;
  }

  /** Returns false if the whole has another hash. */
  private boolean copyParts(BlobRecord blob, OutputStream out) throws IOException {
    MessageDigest digest = Digests.sha256();
    Iterator<ByteBuffer> parts = new RepairedParts(blob);
    while (parts.hasNext()) {
      ByteBuffer part = parts.next();
      digest.update(part.duplicate());
      out.write(Checksums.toArray(part));
    }
    return HexFormat.of().formatHex(digest.digest()).equals(blob.id());
  }

  /** The parts of a blob in order. Reads a few at a time, and repairs damaged ones. */
  private final class RepairedParts implements Iterator<ByteBuffer> {
    private final BlobRecord blob;
    private final Queue<ByteBuffer> read = new ArrayDeque<>();
    private int next;

    /** Set with the first damaged part. Others may follow that cannot be repaired yet. */
    private @Nullable IntactBlob intact;

    RepairedParts(BlobRecord blob) {
      this.blob = blob;
    }

    @Override
    public boolean hasNext() {
      return !read.isEmpty() || next < blob.parts();
    }

    @Override
    public ByteBuffer next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      if (read.isEmpty()) {
        read.addAll(readRepaired(next));
        next += BlobPartTable.PARTS_PER_READ;
      }
      return read.remove();
    }

    private List<ByteBuffer> readRepaired(int from) {
      try {
        return RETRY.call(
            () -> partTable.verifiedBytes(blob, from, partTable.read(blob.id(), from)));
      } catch (CorruptBlobException e) {
        IntactBlob known = intact == null ? repair.repair(blob) : intact;
        intact = known;
        return known.read(from);
      }
    }
  }
}
