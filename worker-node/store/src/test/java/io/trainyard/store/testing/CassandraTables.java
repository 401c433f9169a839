package io.trainyard.store.testing;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.cassandra.CassandraBlobs;
import io.trainyard.store.cassandra.CassandraEmbeddings;
import io.trainyard.store.cassandra.session.CassandraSession;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;

/** Changes Cassandra's tables directly. */
public final class CassandraTables {
  /** On a busy machine, nodes need longer than the driver's default to agree on a schema change. */
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private CassandraTables() {}

  /** Runs a statement on which all nodes must agree. */
  public static void execute(CassandraSession session, String cql) {
    session.driver().execute(SimpleStatement.newInstance(cql).setTimeout(LIMIT));
  }

  /** Deletes all rows of these tables. */
  public static void truncate(CassandraSession session, String... tables) {
    for (String table : tables) {
      execute(session, "TRUNCATE trainyard." + table);
    }
  }

  /**
   * Skips the tables without rows, because each truncation writes to the disk. Only for tables
   * whose deletions bear the real time: a deletion in the future would hide the next test's rows.
   */
  static void truncateIfUsed(CassandraSession session, String... tables) {
    for (String table : tables) {
      var first = SimpleStatement.newInstance("SELECT * FROM trainyard." + table + " LIMIT 1");
      if (session.driver().execute(first.setTimeout(LIMIT)).one() != null) {
        truncate(session, table);
      }
    }
  }

  /**
   * Flips a bit in a part of a blob.
   *
   * @param forge whether the part's checksum is made to fit
   */
  public static void flip(CassandraSession session, String id, int part, boolean forge) {
    String select = "SELECT bytes, crc32c FROM trainyard.blob_parts WHERE blob_id = ? AND part = ?";
    Row row = Objects.requireNonNull(session.driver().execute(select, id, part).one());
    byte[] bytes = Checksums.toArray(Objects.requireNonNull(row.getByteBuffer("bytes")));
    bytes[bytes.length / 2] ^= 1;
    ByteBuffer damaged = ByteBuffer.wrap(bytes);
    session
        .driver()
        .execute(
            "INSERT INTO trainyard.blob_parts (blob_id, part, bytes, crc32c) VALUES (?, ?, ?, ?)",
            id,
            part,
            damaged,
            forge ? Checksums.crc32c(damaged) : row.getInt("crc32c"));
  }

  public static BlobStore blobs(CassandraSession session, Clock clock, MeterRegistry meters) {
    return new BlobStore(
        new CassandraBlobs(session, clock, meters),
        new CassandraEmbeddings(session),
        clock,
        meters);
  }
}
