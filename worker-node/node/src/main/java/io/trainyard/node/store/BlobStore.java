package io.trainyard.node.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.store.ConsistencyFallback.QuorumResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores bytes in Cassandra under their SHA-256, each content once. Blocking; failures are
 * TrainyardExceptions. Safe for use by any thread.
 */
public final class BlobStore {
  private static final Logger log = LoggerFactory.getLogger(BlobStore.class);
  private static final SlowStoreRetry RETRY = SlowStoreRetry.REAL_TIME;

  private final CassandraSession session;
  private final BlobTable blobTable;
  private final BlobPartTable partTable;
  private final EmbeddingTable embeddings;
  private final DamagedBlobRepair repair;
  private final BlobReader reader;
  private final RepairMarks repairMarks;
  private final Clock clock;
  private final Counter writtenCounter;
  private final Counter presentCounter;

  public BlobStore(CassandraSession session, Clock clock, MeterRegistry meters) {
    this.session = session;
    this.blobTable = new BlobTable(session);
    this.partTable = new BlobPartTable(session);
    this.embeddings = new EmbeddingTable(session);
    this.repairMarks = new RepairMarks(session);
    LostBlobRecorder lostBlobs = new LostBlobRecorder(blobTable, repairMarks, clock);
    this.repair = new DamagedBlobRepair(partTable, lostBlobs::recordLoss, meters);
    this.reader = new BlobReader(partTable, repair);
    this.clock = clock;
    this.writtenCounter = meters.counter(MetricNames.BLOBS_WRITTEN, MetricNames.OUTCOME, "stored");
    this.presentCounter = meters.counter(MetricNames.BLOBS_WRITTEN, MetricNames.OUTCOME, "present");
  }

  /**
   * Stores a blob. If it is stored already, only its record is written again, which keeps it from
   * garbage collection.
   *
   * @param raw not modified; the caller must not modify it before this returns
   */
  public BlobRecord put(BlobKind kind, ByteBuffer raw, Map<String, String> attributes) {
    String id = Checksums.sha256(raw);
    Optional<BlobRecord> known = RETRY.call(() -> blobTable.find(id)).value();
    // An under-replicated, damaged or unreferenced blob is written again in full.
    if (known.isPresent() && known.get().isReusable()) {
      presentCounter.increment();
      return writeRecord(known.get().storedAgain(clock.instant(), attributes));
    }
    ByteBuffer bytes = kind.codec().encode(raw);
    boolean full = partTable.write(id, bytes);
    return writeNewRecord(id, kind, raw.remaining(), bytes.remaining(), full, attributes);
  }

  private BlobRecord writeNewRecord(
      String id,
      BlobKind kind,
      long rawBytes,
      long storedBytes,
      boolean full,
      Map<String, String> attributes) {
    writtenCounter.increment();
    return writeRecord(
        new BlobRecord(
            id,
            kind,
            kind.codec(),
            rawBytes,
            storedBytes,
            BlobPartTable.count(storedBytes),
            !full,
            clock.instant(),
            attributes));
  }

  /** Stores an uncompressed blob like {@link #put}, but holds only a few parts in memory. */
  private BlobRecord put(BlobKind kind, BlobContent content, Map<String, String> attributes)
      throws IOException {
    if (kind.codec() != BlobCompression.NONE) {
      throw new IllegalArgumentException("a " + kind + " is compressed as a whole");
    }
    MessageDigest digest = Checksums.sha256();
    long[] bytes = new long[1];
    try (OutputStream hashed =
        new BlobPartOutputStream(
            part -> {
              bytes[0] += part.remaining();
              digest.update(part);
            })) {
      content.writeTo(hashed);
    }
    String id = HexFormat.of().formatHex(digest.digest());
    Optional<BlobRecord> known = RETRY.call(() -> blobTable.find(id)).value();
    if (known.isPresent() && known.get().isReusable()) {
      presentCounter.increment();
      return writeRecord(known.get().storedAgain(clock.instant(), attributes));
    }
    boolean full = partTable.write(id, content);
    return writeNewRecord(id, kind, bytes[0], bytes[0], full, attributes);
  }

  /** Writes the record. A mark for repair comes first: a superfluous mark does no harm. */
  private BlobRecord writeRecord(BlobRecord blob) {
    if (blob.underReplicated()) {
      repairMarks.add(RepairMarks.Kind.BLOB, blob.id());
    }
    return RETRY.call(() -> blobTable.write(blob)) || blob.underReplicated()
        ? blob
        : writeRecord(blob.asUnderReplicated());
  }

  /**
   * Stores a blob, reads it back from Cassandra and checks its hash.
   *
   * @throws CorruptBlobException if the blob that was read back is damaged
   */
  public BlobRecord putVerified(BlobKind kind, ByteBuffer raw, Map<String, String> attributes) {
    BlobRecord blob = put(kind, raw, attributes);
    verify(blob.id());
    return blob;
  }

  /** The same for a blob of any size that is not compressed. */
  public BlobRecord putVerified(
      BlobKind kind, BlobContent content, Map<String, String> attributes) {
    try {
      BlobRecord blob = put(kind, content, attributes);
      verify(blob.id());
      return blob;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Reads a blob from Cassandra and checks its hash. Repairs damaged replicas.
   *
   * @throws CorruptBlobException if every replica is damaged, or the blob does not exist
   */
  public void verify(String id) {
    BlobRecord blob =
        RETRY
            .call(() -> find(id))
            .orElseThrow(() -> new CorruptBlobException(id, "it is not there"));
    if (blob.codec() == BlobCompression.NONE) {
      reader.verify(blob);
    } else if (RETRY.call(() -> readRaw(id)).isEmpty()) {
      throw new CorruptBlobException(id, "it is gone");
    }
  }

  /** The record of a blob; empty only if a quorum has none. */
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

  /** Number of nodes that store each blob when all are up. */
  public int replicas() {
    return session.replicas();
  }

  /**
   * The stored bytes of a blob, with valid part checksums; empty if there is no such blob. Does not
   * check the hash of the whole: {@link EncodedBlob#raw} does, and {@link #repair} repairs. For
   * blobs that fit in memory.
   */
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

  /**
   * Returns the correct bytes of a damaged blob and repairs its damaged replicas. For blobs that
   * fit in memory.
   *
   * @throws CorruptBlobException if no replica has the correct bytes
   * @throws TrainyardException CASSANDRA_UNAVAILABLE if only some replicas could be read
   */
  public EncodedBlob repair(String id) {
    return repairReplicas(id).readAll();
  }

  /** The same for a blob of any size, whose parts can be read afterwards. */
  IntactBlob repairReplicas(String id) {
    return repair.repair(find(id).orElseThrow(() -> new CorruptBlobException(id, "it is gone")));
  }

  /** The raw bytes of a blob; empty if there is none. Throws if every replica is damaged. */
  public Optional<ByteBuffer> readRaw(String id) {
    return read(id).map(blob -> blob.raw().orElseGet(() -> requireRaw(repair(id))));
  }

  private static ByteBuffer requireRaw(EncodedBlob blob) {
    return blob.raw()
        .orElseThrow(() -> new CorruptBlobException(blob.id(), "its bytes have another hash"));
  }

  /**
   * Copies an uncompressed blob of any size, after checking each part; checks the whole last.
   *
   * @return false if there is no such blob
   */
  public boolean copyTo(String id, OutputStream out) throws IOException {
    Optional<BlobRecord> found = find(id);
    if (found.isEmpty()) {
      return false;
    }
    BlobRecord blob = found.get();
    if (blob.codec() != BlobCompression.NONE) {
      throw new IllegalArgumentException("copyTo() does not support compressed blobs: " + id);
    }
    reader.copyTo(blob, out);
    return true;
  }

  /**
   * Reads an uncompressed blob of any size from start to end. Each part is checked when it is read,
   * but the hash of the whole is not.
   *
   * @return empty if there is no such blob
   */
  public Optional<InputStream> open(String id) {
    return find(id).map(reader::open);
  }

  /**
   * Marks a blob as unreferenced. The garbage collector deletes it later unless it is referenced or
   * stored again; deleting it here could take it from somebody who is storing the same bytes.
   */
  public void release(String id) {
    try {
      blobTable
          .findWithQuorum(id)
          .ifPresent(version -> blobTable.markUnreferenced(version, clock.instant()));
    } catch (TrainyardException e) {
      log.atInfo()
          .addKeyValue("blob", id)
          .log(
              "A blob could not be marked as unreferenced; the garbage collector will do it: {}",
              e.getMessage());
    }
  }

  /** The embeddings of the chunks, which are deleted with them. */
  public EmbeddingTable embeddings() {
    return embeddings;
  }

  /** For garbage collection and repair. */
  BlobTable blobTable() {
    return blobTable;
  }

  BlobPartTable partTable() {
    return partTable;
  }

  /** Deletes a blob at once, its record first: a blob with a record is complete. */
  public void remove(String id) {
    CassandraSession.await(blobTable.delete(id));
    CassandraSession.await(partTable.delete(id));
    embeddings.delete(id);
  }
}
