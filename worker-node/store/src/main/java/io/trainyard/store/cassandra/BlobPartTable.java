package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.trainyard.store.blob.BlobBytes;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.blob.EncodedBlob;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import io.trainyard.store.cassandra.session.SlowStoreRetry;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/**
 * The table of blob parts: the stored bytes of each blob in one partition, in rows of at most 1
 * MiB. At most {@value #MAX_IN_FLIGHT} rows are in flight at once. Safe for use by any thread.
 */
final class BlobPartTable implements PartReplicas, BlobBytes {
  static final int PART_BYTES = BlobRecord.PART_BYTES;

  /** Rows that one query reads: as many as a node with little memory can answer. */
  static final int PARTS_PER_READ = 4;

  private static final int MAX_IN_FLIGHT = 8;
  private static final String INSERT =
      "INSERT INTO trainyard.blob_parts (blob_id, part, bytes, crc32c) VALUES (?, ?, ?, ?)";
  private static final String INSERT_AT = INSERT + " USING TIMESTAMP ?";
  private static final String SELECT =
      "SELECT part, bytes, crc32c, writetime(bytes) AS written_at FROM trainyard.blob_parts"
          + " WHERE blob_id = ? AND part >= ? AND part < ?";
  private static final String SELECT_WRITE_TIMES =
      "SELECT writetime(crc32c) AS written_at FROM trainyard.blob_parts WHERE blob_id = ?";
  private static final String SELECT_IDS =
      "SELECT DISTINCT blob_id FROM trainyard.blob_parts"
          + " WHERE token(blob_id) > ? AND token(blob_id) <= ?";

  /** While a node answers, it may hold the first part of each blob on the page in memory. */
  private static final int IDS_PER_PAGE = 16;

  private static final String DELETE = "DELETE FROM trainyard.blob_parts WHERE blob_id = ?";
  private static final String DELETE_AT =
      "DELETE FROM trainyard.blob_parts USING TIMESTAMP ? WHERE blob_id = ?";

  private final CassandraSession session;
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT, true);

  BlobPartTable(CassandraSession session) {
    this.session = session;
  }

  /** Writes parts while their bytes are made, and waits; true if a quorum has each of them. */
  boolean write(String id, BlobContent content) throws IOException {
    PartWriter writer =
        new PartWriter(
            (part, bytes) -> writePart(id, part, bytes), MAX_IN_FLIGHT, SlowStoreRetry.REAL_TIME);
    try (OutputStream parts = new BlobPartOutputStream(writer::add)) {
      content.writeTo(parts);
    }
    return writer.finish();
  }

  private CompletableFuture<Boolean> writePart(String id, int part, ByteBuffer bytes) {
    inFlight.acquireUninterruptibly();
    try {
      return session
          .write(session.bind(INSERT, id, part, bytes, Checksums.crc32c(bytes)))
          .whenComplete((done, failure) -> inFlight.release())
          .toCompletableFuture();
    } catch (RuntimeException e) {
      inFlight.release();
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public void writeWithQuorum(String id, int part, ByteBuffer bytes, long at) {
    session.writeWithQuorum(INSERT_AT, id, part, bytes, Checksums.crc32c(bytes), at);
  }

  record StoredPart(ByteBuffer bytes, int crc32c, long writtenAt) {
    boolean hasValidChecksum() {
      return Checksums.crc32c(bytes) == crc32c;
    }
  }

  @Override
  public int replicas() {
    return session.replicas();
  }

  @Override
  public List<Replica> replicasOf(String id) {
    return session.replicasOf(id).stream()
        .<Replica>map(node -> from -> readFrom(node, id, from))
        .toList();
  }

  @Override
  public Map<Integer, StoredPart> readStoredParts(String id, int from) {
    return toStoredParts(
        session.readWithQuorum(session.bind(SELECT, id, from, from + PARTS_PER_READ)));
  }

  /** The parts that one node stores, by part number. Does not ask other nodes. */
  Map<Integer, StoredPart> readFrom(Node node, String id, int from) {
    return toStoredParts(
        session.readFrom(node, session.bind(SELECT, id, from, from + PARTS_PER_READ)));
  }

  private static Map<Integer, StoredPart> toStoredParts(List<Row> rows) {
    Map<Integer, StoredPart> parts = new HashMap<>();
    for (Row row : rows) {
      ByteBuffer bytes = row.getByteBuffer("bytes");
      if (bytes != null) {
        parts.put(
            row.getInt("part"),
            new StoredPart(bytes, row.getInt("crc32c"), row.getLong("written_at")));
      }
    }
    return parts;
  }

  /** Reads {@value #PARTS_PER_READ} parts from a part number on. */
  CompletionStage<QuorumResult<List<Row>>> read(String id, int from) {
    inFlight.acquireUninterruptibly(PARTS_PER_READ);
    try {
      return session
          .read(session.bind(SELECT, id, from, from + PARTS_PER_READ))
          .whenComplete((rows, failure) -> inFlight.release(PARTS_PER_READ));
    } catch (RuntimeException e) {
      inFlight.release(PARTS_PER_READ);
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Returns all stored bytes; throws CorruptBlobException if a part is damaged or missing.
   *
   * @param first the parts from number 0 on, requested already
   */
  EncodedBlob readAll(BlobRecord blob, CompletionStage<QuorumResult<List<Row>>> first) {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(blob.storedBytes()));
    for (int from = 0; from < blob.parts(); from += PARTS_PER_READ) {
      CompletionStage<QuorumResult<List<Row>>> rows = from == 0 ? first : read(blob.id(), from);
      for (ByteBuffer part : verifiedBytes(blob, from, rows)) {
        if (part.remaining() > bytes.remaining()) {
          throw new CorruptBlobException(blob.id(), "it is longer than its row says");
        }
        bytes.put(part);
      }
    }
    return new EncodedBlob(blob.id(), blob.codec(), bytes.flip());
  }

  /**
   * Waits for one read and returns the bytes of each part; throws if a part is missing or its
   * checksum is wrong.
   */
  List<ByteBuffer> verifiedBytes(
      BlobRecord blob, int from, CompletionStage<QuorumResult<List<Row>>> request) {
    QuorumResult<List<Row>> rows = CassandraSession.await(request);
    int expected = Math.min(PARTS_PER_READ, blob.parts() - from);
    // A node that answered alone with too few parts may have missed the write, so ask a quorum.
    boolean incomplete = !rows.quorum() && rows.value().size() < expected;
    Map<Integer, StoredPart> storedParts =
        incomplete ? readStoredParts(blob.id(), from) : toStoredParts(rows.value());
    List<ByteBuffer> parts = new ArrayList<>();
    for (int part = from; part < from + expected; part++) {
      StoredPart found = storedParts.get(part);
      if (found == null) {
        throw new CorruptBlobException(blob.id(), "part " + part + " is missing");
      }
      if (!found.hasValidChecksum()) {
        throw new CorruptBlobException(blob.id(), "part " + part + " has another checksum");
      }
      parts.add(found.bytes());
    }
    return parts;
  }

  CompletionStage<Boolean> delete(String id) {
    return session.write(session.bind(DELETE, id));
  }

  /** Timestamp of the newest part in microseconds, from a quorum; 0 if there are no parts. */
  @Override
  public long newestWriteTime(String id) {
    return session
        .readWithQuorum(session.bind(SELECT_WRITE_TIMES, id).setPageSize(PARTS_PER_READ))
        .stream()
        .mapToLong(row -> row.getLong("written_at"))
        .max()
        .orElse(0);
  }

  /** Ids of all blobs that have parts, read from a quorum. Slow: it scans the bytes, too. */
  @Override
  public List<String> ids() {
    return TokenSlices.readAll(session, SELECT_IDS, IDS_PER_PAGE)
        .map(row -> Objects.requireNonNull(row.getString("blob_id")))
        .toList();
  }

  /** Deletes what was written up to a time in microseconds; throws without a quorum. */
  @Override
  public void deleteWrittenUntil(String id, long time) {
    session.writeWithQuorum(DELETE_AT, time, id);
  }
}
