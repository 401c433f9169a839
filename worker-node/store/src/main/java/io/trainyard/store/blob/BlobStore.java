package io.trainyard.store.blob;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.StoreMetrics;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores bytes under their SHA-256, each content once. Blocking; failures are TrainyardExceptions.
 * Safe for use by any thread.
 */
public final class BlobStore {
  private static final Logger log = LoggerFactory.getLogger(BlobStore.class);

  private final BlobStorage storage;
  private final EmbeddingTable embeddings;
  private final Clock clock;
  private final Counter writtenCounter;
  private final Counter presentCounter;

  public BlobStore(
      BlobStorage storage, EmbeddingRows embeddings, Clock clock, MeterRegistry meters) {
    this.storage = storage;
    this.embeddings = new EmbeddingTable(embeddings);
    this.clock = clock;
    this.writtenCounter =
        meters.counter(StoreMetrics.BLOBS_WRITTEN, StoreMetrics.OUTCOME, "stored");
    this.presentCounter =
        meters.counter(StoreMetrics.BLOBS_WRITTEN, StoreMetrics.OUTCOME, "present");
  }

  /**
   * Stores a blob. If it is stored already, only its record is written again, which keeps it from
   * garbage collection.
   *
   * @param raw not modified; the caller must not modify it before this returns
   */
  public BlobRecord put(BlobKind kind, ByteBuffer raw, Map<String, String> attributes) {
    String id = Checksums.sha256(raw);
    return reuse(id, attributes)
        .orElseGet(() -> {
          ByteBuffer stored = kind.codec().encode(raw);
          BlobRecord blob = newRecord(id, kind, raw.remaining(), stored.remaining(), attributes);
          return write(blob, BlobContent.of(stored));
        });
  }

  /** An under-replicated, damaged or unreferenced blob must be written again in full. */
  private Optional<BlobRecord> reuse(String id, Map<String, String> attributes) {
    Optional<BlobRecord> known = storage.findQuickly(id).filter(BlobRecord::isReusable);
    known.ifPresent(blob -> presentCounter.increment());
    return known.map(blob -> storage.writeRecord(blob.storedAgain(clock.instant(), attributes)));
  }

  private BlobRecord newRecord(
      String id, BlobKind kind, long raw, long stored, Map<String, String> attributes) {
    int parts = BlobRecord.countParts(stored);
    return new BlobRecord(
        id, kind, kind.codec(), raw, stored, parts, false, clock.instant(), attributes);
  }

  private BlobRecord write(BlobRecord blob, BlobContent stored) {
    try {
      boolean replicated = storage.writeBytes(blob.id(), stored);
      writtenCounter.increment();
      return storage.writeRecord(blob.withUnderReplicated(!replicated));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stores a blob of another store as it is there, with its age and its origin. */
  public void copyFrom(BlobStore source, BlobRecord blob) {
    BlobContent stored =
        blob.codec() == BlobCompression.NONE
            ? out -> source.storage.copyTo(blob, out)
            : BlobContent.of(source.readIntact(blob).bytes());
    var _ = write(blob.withAttribute(BlobRecord.DAMAGED_SINCE, null), stored);
  }

  private EncodedBlob readIntact(BlobRecord blob) {
    return storage
        .patiently(() -> read(blob.id()))
        .filter(found -> found.raw().isPresent())
        .orElseGet(() -> storage.repair(blob));
  }

  /**
   * Stores a blob, reads it back and checks its hash.
   *
   * @throws CorruptBlobException if the blob that was read back is damaged
   */
  public BlobRecord putVerified(BlobKind kind, ByteBuffer raw, Map<String, String> attributes) {
    BlobRecord blob = put(kind, raw, attributes);
    verify(blob.id());
    return blob;
  }

  /** Stores and verifies an uncompressed blob of any size, without holding it in memory. */
  public BlobRecord putVerified(
      BlobKind kind, BlobContent content, Map<String, String> attributes) {
    if (kind.codec() != BlobCompression.NONE) {
      throw new IllegalArgumentException("a " + kind + " is compressed as a whole");
    }
    ContentHash hash = ContentHash.of(content);
    String id = hash.id();
    BlobRecord blob =
        reuse(id, attributes)
            .orElseGet(
                () -> write(newRecord(id, kind, hash.bytes(), hash.bytes(), attributes), content));
    verify(id);
    return blob;
  }

  /**
   * Reads a blob and checks its hash. Repairs damaged replicas.
   *
   * @throws CorruptBlobException if every replica is damaged, or the blob does not exist
   */
  public void verify(String id) {
    BlobRecord blob =
        storage
            .patiently(() -> find(id))
            .orElseThrow(() -> new CorruptBlobException(id, "it is not there"));
    if (blob.codec() == BlobCompression.NONE) {
      storage.verify(blob);
    } else if (storage.patiently(() -> readRaw(id)).isEmpty()) {
      throw new CorruptBlobException(id, "it is gone");
    }
  }

  /** The record of a blob; empty only if there certainly is none. */
  public Optional<BlobRecord> find(String id) {
    return storage.find(id);
  }

  /** The records of all blobs; throws without a quorum. */
  public List<BlobRecord> all() {
    return storage.records().allWithQuorum().stream().map(TimestampedBlobRecord::blob).toList();
  }

  public int replicas() {
    return storage.replicas();
  }

  /** Where blobs are read from, for metrics. */
  public String source() {
    return storage.name();
  }

  /**
   * The stored bytes of a blob; empty if there is no such blob. Does not check the hash of the
   * whole: {@link EncodedBlob#raw} does, and {@link #repair} repairs. For blobs that fit in memory.
   */
  public Optional<EncodedBlob> read(String id) {
    return storage.read(id);
  }

  /**
   * Returns the correct bytes of a damaged blob and repairs its damaged replicas. For blobs that
   * fit in memory.
   *
   * @throws CorruptBlobException if no replica has the correct bytes
   * @throws TrainyardException CASSANDRA_UNAVAILABLE if only some replicas could be read
   */
  public EncodedBlob repair(String id) {
    return storage.repair(find(id).orElseThrow(() -> new CorruptBlobException(id, "it is gone")));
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
   * Copies an uncompressed blob of any size, and checks its hash last.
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
    storage.copyTo(blob, out);
    return true;
  }

  /** The file of an uncompressed blob, if the store has files. Only for reading, and unchecked. */
  public Optional<Path> fileOf(String id) {
    return storage.fileOf(id);
  }

  /** Reads an uncompressed blob of any size; empty if there is no such blob. */
  public Optional<InputStream> open(String id) {
    return find(id).map(storage::open);
  }

  /**
   * Starts the retention of a blob that its run gave up. The garbage collector deletes it later
   * unless it is referenced or stored again; deleting it here could take it from somebody who is
   * storing the same bytes.
   */
  public void release(String id) {
    try {
      BlobRecords records = storage.records();
      records
          .findWithQuorum(id)
          .ifPresent(version -> records.markUnreferenced(version, clock.instant()));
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

  BlobStorage storage() {
    return storage;
  }

  /** Sets an attribute until the next put(). Does nothing if there is no such blob. */
  public void annotate(String id, String attribute, String value) {
    find(id).ifPresent(blob -> storage.writeRecord(blob.withAttribute(attribute, value)));
  }

  /** Lets the garbage collector delete a chunk unless a dataset has it. Needs no quorum. */
  public void discard(String id) {
    annotate(id, BlobRecord.DISCARDED, clock.instant().toString());
  }

  /** Like {@link #all}, after intact files that have lost their records got new ones. */
  public List<BlobRecord> allWithRestored() {
    storage.restoreRecords();
    return all();
  }

  /** Returns the ids of bytes that are unfinished, damaged or without a record. It is slow. */
  public Set<String> idsWithoutRecord() {
    Set<String> ids = new HashSet<>(storage.bytes().ids());
    all().forEach(blob -> ids.remove(blob.id()));
    return ids;
  }

  /** A put() since the blob was marked wrote all of it again, with a later timestamp. */
  void deleteMarked(TimestampedBlobRecord version) {
    String id = version.blob().id();
    long until = version.timestampAt(version.unreferencedSince().orElseThrow()) + 1;
    storage.records().deleteWrittenUntil(id, until);
    storage.bytes().deleteWrittenUntil(id, until);
    if (version.blob().kind() == BlobKind.CHUNK) {
      embeddings.rows().delete(id);
    }
  }

  /** Deletes a blob at once. */
  public void remove(String id) {
    storage.remove(id);
    embeddings.rows().delete(id);
  }
}
