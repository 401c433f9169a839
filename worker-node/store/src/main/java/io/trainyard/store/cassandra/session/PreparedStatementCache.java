package io.trainyard.store.cassandra.session;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.trainyard.contract.error.TrainyardException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Prepares each statement once and caches it by its text. Safe for use by any thread. */
final class PreparedStatementCache {
  /** The driver tries another node each time, so one of these attempts avoids a frozen one. */
  private static final int MAX_ATTEMPTS = 4;

  private final CqlSession session;
  private final ConcurrentMap<String, PreparedStatement> prepared = new ConcurrentHashMap<>();

  PreparedStatementCache(CqlSession session) {
    this.session = session;
  }

  /** A statement with its values; throws a TrainyardException if no node can prepare it. */
  BoundStatement bind(String cql, Object... values) {
    PreparedStatement known = prepared.get(cql);
    return (known == null ? prepare(cql) : known).bind(values);
  }

  private PreparedStatement prepare(String cql) {
    SimpleStatement text =
        SimpleStatement.newInstance(cql).setExecutionProfileName(CassandraDriverConfig.SHORT);
    for (int attempt = 1; ; attempt++) {
      try {
        PreparedStatement made = session.prepare(text);
        prepared.put(cql, made);
        return made;
      } catch (DriverException e) {
        TrainyardException typed = CassandraFailures.toTrainyardException(e);
        if (attempt == MAX_ATTEMPTS || !CassandraFailures.isUnavailable(e)) {
          throw typed;
        }
      }
    }
  }
}
