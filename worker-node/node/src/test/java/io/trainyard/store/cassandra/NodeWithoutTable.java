package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.session.Request;
import com.datastax.oss.driver.api.core.type.reflect.GenericType;
import com.datastax.oss.driver.internal.core.session.SessionWrapper;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A real session in which one node times out once, and then does not list its table {@code
 * under_replicated}. Only overload makes a node really miss a table.
 */
final class NodeWithoutTable extends SessionWrapper implements CqlSession {
  final List<SimpleStatement> creations = new ArrayList<>();
  private final Node node;
  private int questions;

  NodeWithoutTable(CqlSession session, Node node) {
    super(session);
    this.node = node;
  }

  @Override
  public <Q extends Request, R> @Nullable R execute(Q request, GenericType<R> result) {
    if (request instanceof SimpleStatement statement) {
      String query = statement.getQuery();
      if (query.startsWith("CREATE")) {
        creations.add(statement);
      } else if (query.contains("system_schema.tables") && node.equals(statement.getNode())) {
        if (questions++ == 0) {
          throw new DriverTimeoutException("The node is busy.");
        }
        return super.execute(
            statement.setQuery(query + " AND table_name < 'under_replicated'"), result);
      }
    }
    return super.execute(request, result);
  }
}
