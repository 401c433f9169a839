package io.trainyard.store.testing;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cassandra.CassandraBlobs;
import io.trainyard.store.cassandra.CassandraEmbeddings;
import io.trainyard.store.cassandra.CassandraSession;
import java.time.Clock;
import java.time.Duration;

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

  public static BlobStore blobs(CassandraSession session, Clock clock, MeterRegistry meters) {
    return new BlobStore(
        new CassandraBlobs(session, clock, meters),
        new CassandraEmbeddings(session),
        clock,
        meters);
  }
}
