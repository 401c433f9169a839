package io.trainyard.store.cassandra.session;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.type.codec.TypeCodecs;
import io.trainyard.store.cassandra.CassandraSchema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The nodes of Cassandra and the rows that each of them stores. Safe for use by any thread. */
record CassandraRing(CqlSession session, CassandraSettings settings) {
  private static final CqlIdentifier KEYSPACE = CqlIdentifier.fromCql(CassandraSchema.KEYSPACE);
  private static final SimpleStatement PING =
      SimpleStatement.newInstance("SELECT release_version FROM system.local")
          .setExecutionProfileName(CassandraDriverConfig.SHORT)
          .setTimeout(Duration.ofSeconds(1));

  private Collection<Node> nodes() {
    return session.getMetadata().getNodes().values();
  }

  /** Checks all known nodes at once. */
  CassandraRingState checkNodes(boolean quorum) {
    Map<Node, CompletableFuture<Boolean>> answers = new LinkedHashMap<>();
    for (Node node : nodes()) {
      answers.put(
          node,
          session
              .executeAsync(PING.setNode(node))
              .handle((rows, failure) -> failure == null)
              .toCompletableFuture());
    }
    List<String> silent = new ArrayList<>();
    answers.forEach(
        (node, answer) -> {
          if (!answer.join()) {
            silent.add(node.getEndPoint().toString());
          }
        });
    int expected = Math.max(settings.expectedNodes(), answers.size());
    return new CassandraRingState(expected, answers.size() - silent.size(), silent, quorum);
  }

  /** The nodes that store a row; all known nodes if the driver cannot tell. */
  Collection<Node> replicasOf(String partitionKey) {
    Optional<Set<Node>> replicas =
        session
            .getMetadata()
            .getTokenMap()
            .map(
                tokens ->
                    tokens.getReplicas(
                        KEYSPACE, TypeCodecs.TEXT.encode(partitionKey, ProtocolVersion.DEFAULT)));
    return replicas.filter(found -> found.size() >= settings.replicas()).isPresent()
        ? replicas.get()
        : nodes();
  }
}
