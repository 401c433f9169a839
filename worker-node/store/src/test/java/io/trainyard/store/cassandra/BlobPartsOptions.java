package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.testing.CassandraTables;
import java.util.Map;
import java.util.Objects;

/** Reads and changes the options of the table {@code blob_parts}. */
final class BlobPartsOptions {
  /** What earlier versions created. */
  static final String CASSANDRA_DEFAULT = "compaction = {'class': 'SizeTieredCompactionStrategy'}";

  private static final SimpleStatement QUERY =
      SimpleStatement.newInstance(
              "SELECT * FROM system_schema.tables"
                  + " WHERE keyspace_name = 'trainyard' AND table_name = 'blob_parts'")
          .setConsistencyLevel(DefaultConsistencyLevel.LOCAL_ONE);

  private BlobPartsOptions() {}

  static void set(CassandraSession session, String option) {
    CassandraTables.execute(session, "ALTER TABLE trainyard.blob_parts WITH " + option);
  }

  static Row all(CassandraSession session) {
    return Objects.requireNonNull(session.driver().execute(QUERY).one());
  }

  static Map<String, String> compaction(CassandraSession session) {
    return compaction(all(session));
  }

  /** The compaction as this node knows it. */
  static Map<String, String> compaction(CassandraSession session, Node node) {
    return compaction(session.readFrom(node, QUERY).get(0));
  }

  private static Map<String, String> compaction(Row options) {
    return Objects.requireNonNull(options.getMap("compaction", String.class, String.class));
  }
}
