package io.trainyard.store.embedded;

import io.trainyard.contract.codec.Json;
import io.trainyard.store.blob.BlobCompression;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobRecords;
import io.trainyard.store.blob.TimestampedBlobRecord;
import io.trainyard.store.embedded.Database.Durability;
import io.trainyard.store.table.StoredJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The records of blobs, as JSON. */
record SqliteBlobRecords(Database database) implements BlobRecords {
  private static final String SELECT = "SELECT record, written_at FROM blobs";

  void write(BlobRecord blob) {
    database.update(
        Durability.AT_ONCE,
        "REPLACE INTO blobs VALUES (?, ?, ?, ?)",
        blob.id(),
        StoredRecord.textOf(blob),
        blob.isDamaged(),
        TimestampedBlobRecord.toMicros(Instant.now()));
  }

  /** A concurrent put() or deletion of the same blob takes precedence. */
  void restore(BlobRecord blob, Path file) {
    database.change(
        Durability.LATER,
        sql -> {
          if (Files.exists(file)) {
            sql.update(
                "INSERT OR IGNORE INTO blobs VALUES (?, ?, 0, ?)",
                blob.id(),
                StoredRecord.textOf(blob),
                TimestampedBlobRecord.toMicros(Instant.now()));
          }
        });
  }

  @Override
  public Optional<TimestampedBlobRecord> findWithQuorum(String id) {
    return database.read(sql -> find(sql, id));
  }

  private static Optional<TimestampedBlobRecord> find(Sql sql, String id) throws SQLException {
    return sql.first(SELECT + " WHERE id = ?", SqliteBlobRecords::fromRow, id);
  }

  @Override
  public List<TimestampedBlobRecord> allWithQuorum() {
    return database.query(SELECT, SqliteBlobRecords::fromRow);
  }

  /** The blobs that were found damaged, and not stored again since. */
  List<TimestampedBlobRecord> damaged() {
    return database.query(SELECT + " WHERE damaged", SqliteBlobRecords::fromRow);
  }

  private static TimestampedBlobRecord fromRow(ResultSet row) throws SQLException {
    return new TimestampedBlobRecord(
        StoredJson.read(row.getString(1), StoredRecord.class).toRecord(), row.getLong(2));
  }

  @Override
  public void markUnreferenced(TimestampedBlobRecord version, Instant now) {
    setAttribute(version, BlobRecord.UNREFERENCED_SINCE, now.toString());
  }

  @Override
  public void unmarkUnreferenced(TimestampedBlobRecord version, Instant now) {
    setAttribute(version, BlobRecord.UNREFERENCED_SINCE, null);
  }

  /** Does nothing if the blob was stored again since this version was read. */
  void setAttribute(TimestampedBlobRecord version, String name, @Nullable String value) {
    database.change(
        Durability.AT_ONCE,
        sql -> {
          Optional<TimestampedBlobRecord> current = find(sql, version.blob().id());
          if (current.isPresent() && current.get().writtenAt() == version.writtenAt()) {
            BlobRecord changed = current.get().blob().withAttribute(name, value);
            sql.update(
                "UPDATE blobs SET record = ?, damaged = ? WHERE id = ?",
                StoredRecord.textOf(changed),
                changed.isDamaged(),
                changed.id());
          }
        });
  }

  /** Synced, because a record that came back after a power cut would lack its file. */
  @Override
  public void deleteWrittenUntil(String id, long time) {
    database.update(
        Durability.AT_ONCE, "DELETE FROM blobs WHERE id = ? AND written_at <= ?", id, time);
  }

  /** The stored format, which must not follow changes of {@link BlobRecord}. */
  record StoredRecord(
      String id,
      BlobKind kind,
      BlobCompression codec,
      long rawBytes,
      long storedBytes,
      Instant storedAt,
      Map<String, String> attributes) {
    static String textOf(BlobRecord b) {
      return Json.text(
          new StoredRecord(
              b.id(),
              b.kind(),
              b.codec(),
              b.rawBytes(),
              b.storedBytes(),
              b.storedAt(),
              b.attributes()));
    }

    BlobRecord toRecord() {
      int parts = BlobRecord.countParts(storedBytes);
      return new BlobRecord(
          id, kind, codec, rawBytes, storedBytes, parts, false, storedAt, attributes);
    }
  }
}
