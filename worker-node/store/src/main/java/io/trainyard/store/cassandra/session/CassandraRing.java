package io.trainyard.store.cassandra.session;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.type.codec.TypeCodecs;
import com.datastax.oss.driver.internal.core.context.InternalDriverContext;
import io.trainyard.store.cassandra.CassandraSchema;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes of Cassandra and the rows that each of them stores. Owns one daemon thread. Safe for
 * use by any thread.
 */
final class CassandraRing implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(CassandraRing.class);
  private static final CqlIdentifier KEYSPACE = CqlIdentifier.fromCql(CassandraSchema.KEYSPACE);
  private static final SimpleStatement PING =
      SimpleStatement.newInstance("SELECT release_version FROM system.local")
          .setExecutionProfileName(CassandraDriverConfig.SHORT)
          .setTimeout(Duration.ofSeconds(1));

  private final CqlSession session;
  private final CassandraSettings settings;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("cassandra-ring"));

  CassandraRing(CqlSession session, CassandraSettings settings) {
    this.session = session;
    this.settings = settings;
  }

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
    answers.forEach((node, answer) -> {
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
            .map(tokens ->
                tokens.getReplicas(
                    KEYSPACE, TypeCodecs.TEXT.encode(partitionKey, ProtocolVersion.DEFAULT)));
    return replicas.filter(found -> found.size() >= settings.replicas()).isPresent()
        ? replicas.get()
        : nodes();
  }

  /**
   * Makes the driver discover nodes that it does not know, without blocking. A driver that connects
   * before the nodes have found each other knows only those that its first node lists, and may miss
   * the events for others; if the first node then dies, it has no node left.
   */
  void discover() {
    if (nodes().size() >= settings.expectedNodes()) {
      return;
    }
    InternalDriverContext context = (InternalDriverContext) session.getContext();
    var _ =
        context
            .getMetadataManager()
            .refreshNodes()
            .whenComplete((done, failure) -> {
              if (failure != null) {
                log.debug("The list of Cassandra nodes cannot be read", failure);
              }
            });
  }

  /** Runs a task every two seconds. The task must neither block nor throw. */
  void repeat(Runnable task) {
    var _ = timer.scheduleWithFixedDelay(task, 2, 2, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
