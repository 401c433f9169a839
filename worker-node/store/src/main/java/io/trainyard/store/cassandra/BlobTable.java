package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.trainyard.store.blob.BlobCompression;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobRecords;
import io.trainyard.store.blob.TimestampedBlobRecord;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The table of blobs with one small row for each. Safe for use by any thread. */
record BlobTable(CassandraSession session) implements BlobRecords {
  private static final String INSERT =
      "INSERT INTO trainyard.blobs (id, kind, codec, raw_bytes, stored_bytes, parts,"
          + " under_replicated, stored_at, attributes) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)";
  private static final String INSERT_AT = INSERT + " USING TIMESTAMP ?";
  private static final String SELECT_ALL =
      "SELECT id, kind, codec, raw_bytes, stored_bytes, parts, under_replicated, stored_at,"
          + " attributes, writetime(stored_at) AS written_at FROM trainyard.blobs";
  private static final String SELECT = SELECT_ALL + " WHERE id = ?";
  private static final String SELECT_SLICE = SELECT_ALL + " WHERE token(id) > ? AND token(id) <= ?";
  private static final String CLEAR_UNDER_REPLICATED =
      "UPDATE trainyard.blobs USING TIMESTAMP ? SET under_replicated = false WHERE id = ?";
  private static final String SET_ATTRIBUTE =
      "UPDATE trainyard.blobs USING TIMESTAMP ? SET attributes[?] = ? WHERE id = ?";
  private static final String REMOVE_ATTRIBUTE =
      "DELETE attributes[?] FROM trainyard.blobs USING TIMESTAMP ? WHERE id = ?";
  private static final String DELETE = "DELETE FROM trainyard.blobs WHERE id = ?";
  private static final String DELETE_AT =
      "DELETE FROM trainyard.blobs USING TIMESTAMP ? WHERE id = ?";

  /** Writes the row; returns false if no quorum acknowledged it. */
  boolean write(BlobRecord blob) {
    return session.writeAndWait(INSERT, values(blob));
  }

  private static Object[] values(BlobRecord blob) {
    return new Object[] {
      blob.id(),
      blob.kind().name(),
      blob.codec().name(),
      blob.rawBytes(),
      blob.storedBytes(),
      blob.parts(),
      blob.underReplicated(),
      blob.storedAt(),
      blob.attributes()
    };
  }

  /** Writes this version of the row to every replica, then clears its mark as under-replicated. */
  void writeToAllReplicas(TimestampedBlobRecord version) {
    Object[] values = values(version.blob());
    Object[] timed = Arrays.copyOf(values, values.length + 1);
    timed[values.length] = version.writtenAt();
    session.writeWithQuorum(INSERT_AT, timed);
    session.writeWithQuorum(CLEAR_UNDER_REPLICATED, version.nextTimestamp(), version.blob().id());
  }

  @Override
  public void markUnreferenced(TimestampedBlobRecord version, Instant now) {
    setAttribute(version, BlobRecord.UNREFERENCED_SINCE, now.toString(), version.timestampAt(now));
  }

  /** Marks a blob as lost. The next put() writes its bytes again and removes the mark. */
  void markDamaged(TimestampedBlobRecord version, Instant now) {
    setAttribute(version, BlobRecord.DAMAGED_SINCE, now.toString(), version.nextTimestamp());
  }

  /** Records for people which datasets reference a lost blob. The next put() removes this. */
  void recordReferences(TimestampedBlobRecord version, List<String> names) {
    setAttribute(
        version, BlobRecord.REFERENCED_BY, String.join(", ", names), version.nextTimestamp());
  }

  private void setAttribute(TimestampedBlobRecord version, String what, String value, long at) {
    session.writeWithQuorum(SET_ATTRIBUTE, at, what, value, version.blob().id());
  }

  @Override
  public void unmarkUnreferenced(TimestampedBlobRecord version, Instant now) {
    session.writeWithQuorum(
        REMOVE_ATTRIBUTE,
        BlobRecord.UNREFERENCED_SINCE,
        version.timestampAt(now),
        version.blob().id());
  }

  QuorumResult<Optional<BlobRecord>> find(String id) {
    QuorumResult<List<Row>> result = session.readAndWait(SELECT, id);
    return new QuorumResult<>(
        first(result.value()).map(TimestampedBlobRecord::blob), result.quorum());
  }

  @Override
  public Optional<TimestampedBlobRecord> findWithQuorum(String id) {
    return first(session.readWithQuorum(session.bind(SELECT, id)));
  }

  private static Optional<TimestampedBlobRecord> first(List<Row> rows) {
    return rows.stream().flatMap(row -> fromRow(row).stream()).findFirst();
  }

  /** Reads all rows, which are small, from a quorum; throws without one. */
  @Override
  public List<TimestampedBlobRecord> allWithQuorum() {
    return TokenSlices.readAll(session, SELECT_SLICE, CassandraSession.ROWS_PER_PAGE)
        .flatMap(row -> fromRow(row).stream())
        .toList();
  }

  /** Returns empty for the remains of a row that was updated during its deletion. */
  private static Optional<TimestampedBlobRecord> fromRow(Row row) {
    String kind = row.getString("kind");
    if (kind == null || row.isNull("written_at")) {
      return Optional.empty();
    }
    Map<String, String> attributes = row.getMap("attributes", String.class, String.class);
    BlobRecord blob =
        new BlobRecord(
            Objects.requireNonNull(row.getString("id")),
            BlobKind.valueOf(kind),
            BlobCompression.valueOf(Objects.requireNonNull(row.getString("codec"))),
            row.getLong("raw_bytes"),
            row.getLong("stored_bytes"),
            row.getInt("parts"),
            row.getBoolean("under_replicated"),
            Objects.requireNonNullElse(row.getInstant("stored_at"), Instant.EPOCH),
            attributes == null ? Map.of() : attributes);
    return Optional.of(new TimestampedBlobRecord(blob, row.getLong("written_at")));
  }

  CompletionStage<Boolean> delete(String id) {
    return session.write(session.bind(DELETE, id));
  }

  @Override
  public void deleteWrittenUntil(String id, long time) {
    session.writeWithQuorum(DELETE_AT, time, id);
  }
}
