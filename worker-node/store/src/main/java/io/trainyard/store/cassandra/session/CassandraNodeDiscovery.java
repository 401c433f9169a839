package io.trainyard.store.cassandra.session;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.internal.core.context.InternalDriverContext;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the driver discover nodes that it does not know. A driver that connects before the nodes
 * have found each other knows only those that its first node lists, and may miss the events for
 * others; if the first node then dies, it has no node left. Owns one daemon thread.
 */
final class CassandraNodeDiscovery implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(CassandraNodeDiscovery.class);
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final CqlSession session;
  private final int expectedNodes;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("cassandra-ring"));

  static CassandraNodeDiscovery start(CqlSession session, int expectedNodes) {
    CassandraNodeDiscovery nodeDiscovery = new CassandraNodeDiscovery(session, expectedNodes);
    nodeDiscovery.repeat(nodeDiscovery::discover);
    return nodeDiscovery;
  }

  /** Runs a task every two seconds. The task must neither block nor throw. */
  void repeat(Runnable task) {
    var unused =
        timer.scheduleWithFixedDelay(
            task, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private CassandraNodeDiscovery(CqlSession session, int expectedNodes) {
    this.session = session;
    this.expectedNodes = expectedNodes;
  }

  private void discover() {
    if (session.getMetadata().getNodes().size() >= expectedNodes) {
      return;
    }
    InternalDriverContext context = (InternalDriverContext) session.getContext();
    var unused =
        context
            .getMetadataManager()
            .refreshNodes()
            .whenComplete(
                (done, failure) -> {
                  if (failure != null) {
                    log.debug("The list of Cassandra nodes cannot be read", failure);
                  }
                });
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
