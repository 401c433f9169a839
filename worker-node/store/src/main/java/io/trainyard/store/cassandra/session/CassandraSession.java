package io.trainyard.store.cassandra.session;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.StoreMetrics;
import io.trainyard.store.cassandra.CassandraSchema;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to Cassandra; one for each process. Reads and writes go to a quorum, or to one
 * replica if nodes are down. Safe for use by any thread except those of the driver.
 */
public final class CassandraSession implements AutoCloseable {
  /** The page size of queries whose rows are small. */
  public static final int ROWS_PER_PAGE = 1000;

  private static final Logger log = LoggerFactory.getLogger(CassandraSession.class);

  /** This is longer than a request to a quorum and then one to a single node take together. */
  private static final Duration MAX_WAIT =
      CassandraDriverConfig.SLOW_LINK_DELAY.multipliedBy(2).plusSeconds(20);

  /** The driver limits only each page. */
  private static final Duration ALL_PAGES_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

  /** Reads no row, but needs a quorum. */
  private static final SimpleStatement QUORUM_PROBE =
      SimpleStatement.newInstance("SELECT id FROM trainyard.datasets WHERE yard = 'probe'")
          .setExecutionProfileName(CassandraDriverConfig.SHORT);

  private final CqlSession session;
  private final CassandraSettings settings;
  private final TableCreationWaiter tableListener;
  private final ConsistencyFallback fallback;
  private final PreparedStatementCache statements;
  private final CassandraRing ring;
  private final Counter degradedReads;
  private final Counter degradedWrites;

  private CassandraSession(
      CqlSession session,
      CassandraSettings settings,
      TableCreationWaiter tableListener,
      MeterRegistry meters) {
    this.session = session;
    this.settings = settings;
    this.tableListener = tableListener;
    this.statements = new PreparedStatementCache(session);
    this.ring = new CassandraRing(session, settings);
    this.fallback = new ConsistencyFallback(settings.replicas());
    this.degradedReads =
        meters.counter(StoreMetrics.DEGRADED_OPERATIONS, StoreMetrics.OPERATION, "read");
    this.degradedWrites =
        meters.counter(StoreMetrics.DEGRADED_OPERATIONS, StoreMetrics.OPERATION, "write");
    ring.repeat(ring::discover);
    ring.repeat(() -> fallback.probeQuorum(() -> session.executeAsync(QUORUM_PROBE)));
  }

  /** Connects, and retries until the timeout; then throws CASSANDRA_UNAVAILABLE. */
  public static CassandraSession open(
      CassandraSettings settings, Duration timeout, MeterRegistry meters) {
    TableCreationWaiter tableListener = new TableCreationWaiter();
    CqlSessionBuilder builder =
        CqlSession.builder()
            .addContactPoints(settings.contactPoints())
            .withConfigLoader(CassandraDriverConfig.loader(settings))
            .withSchemaChangeListener(tableListener);
    CassandraLogin login = settings.login();
    if (login != null) {
      builder.withAuthCredentials(login.user(), login.password());
    }
    CompletableFuture<CqlSession> opening = builder.buildAsync().toCompletableFuture();
    String failure =
        "No Cassandra node answered at %s within %d s."
            .formatted(settings.contactPoints(), timeout.toSeconds());
    try {
      CqlSession session = await(opening, timeout, failure);
      return new CassandraSession(session, settings, tableListener, meters);
    } finally {
      // Has no effect on a session that is open.
      opening.cancel(true);
    }
  }

  /** Creates what is missing; only for the master. Retries while starting nodes do not agree. */
  public void createSchema() {
    CassandraSchema schema = new CassandraSchema(session, settings);
    long began = System.nanoTime();
    while (true) {
      try {
        schema.create(tableListener);
        return;
      } catch (DriverException | TrainyardException e) {
        TrainyardException failure = CassandraFailures.toTrainyardException(e);
        Duration passed = Duration.ofNanos(System.nanoTime() - began);
        if (failure.code() != ErrorCode.CASSANDRA_UNAVAILABLE
            || passed.compareTo(START_TIMEOUT) > 0
            || Thread.currentThread().isInterrupted()) {
          throw failure;
        }
        log.atWarn().log("The schema is not created yet: {}", failure.getMessage());
        // The statements may have taken effect although no answer came.
        tableListener.await(() -> schema.missingTables().isEmpty(), RETRY_INTERVAL);
      }
    }
  }

  public void awaitSchema(Duration timeout) {
    new CassandraSchema(session, settings).awaitSchema(tableListener, timeout);
  }

  public int replicas() {
    return settings.replicas();
  }

  /** The session of the driver, to inspect the nodes. */
  public CqlSession driver() {
    return session;
  }

  /** Waits for the result of a request; failures are TrainyardExceptions. */
  public static <T> T await(CompletionStage<T> stage) {
    return await(stage, MAX_WAIT, "Cassandra did not answer in time. Try again.");
  }

  /** Waits for the end of a request whose result is not needed. */
  public static void awaitEnd(CompletionStage<?> stage) {
    var _ = await(stage.handle((result, failure) -> true));
  }

  private static <T> T await(CompletionStage<T> stage, Duration timeout, String failure) {
    try {
      return stage.toCompletableFuture().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw CassandraFailures.toTrainyardException(e);
    } catch (TimeoutException e) {
      throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, failure, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrainyardException(
          ErrorCode.CASSANDRA_UNAVAILABLE, "Interrupted while waiting for Cassandra.", e);
    }
  }

  /** Returns whether the last requests had no quorum and went to one node. */
  public boolean isDegraded() {
    return fallback.isDegraded();
  }

  /** Checks every known node. Blocks for up to a second. */
  public CassandraRingState checkNodes() {
    return ring.checkNodes(!fallback.isDegraded());
  }

  public Collection<Node> replicasOf(String partitionKey) {
    return ring.replicasOf(partitionKey);
  }

  /** A statement with its values. The first use of a text prepares the statement, which blocks. */
  public BoundStatement bind(String cql, Object... values) {
    return statements.bind(cql, values);
  }

  /** Reads all rows of a query, from a quorum or else from one node. */
  public CompletionStage<QuorumResult<List<Row>>> read(Statement<?> statement) {
    return fallback
        .execute(quorum ->
            fetchRows(
                statement, quorum ? CassandraDriverConfig.READ : CassandraDriverConfig.READ_ONE))
        .thenApply(result -> countDegraded(result, degradedReads));
  }

  /** Reads all rows from a quorum; throws without one. Blocking. */
  public List<Row> readWithQuorum(Statement<?> statement) {
    return await(fetchRows(statement, CassandraDriverConfig.READ));
  }

  public void forEachWithQuorum(Statement<?> statement, Consumer<Row> action) {
    AsyncResultSet page =
        await(session.executeAsync(statement.setExecutionProfileName(CassandraDriverConfig.READ)));
    page.currentPage().forEach(action);
    while (page.hasMorePages()) {
      page = await(page.fetchNextPage());
      page.currentPage().forEach(action);
    }
  }

  /** Reads all rows from the node that answers first. Blocking. */
  public List<Row> readFromAnyNode(Statement<?> statement) {
    return await(fetchRows(statement, CassandraDriverConfig.READ_ONE));
  }

  /** Reads all rows from one given node. Blocking. */
  public List<Row> readFrom(Node node, Statement<?> statement) {
    return await(fetchRows(statement.setNode(node), CassandraDriverConfig.READ_ONE));
  }

  private CompletionStage<List<Row>> fetchRows(Statement<?> statement, String profile) {
    return session
        .executeAsync(statement.setExecutionProfileName(profile))
        .thenCompose(page -> fetchRemaining(page, new ArrayList<>()))
        .toCompletableFuture()
        .orTimeout(
            ALL_PAGES_TIMEOUT.plus(CassandraDriverConfig.linkDelay(settings)).toMillis(),
            TimeUnit.MILLISECONDS);
  }

  private static CompletionStage<List<Row>> fetchRemaining(AsyncResultSet page, List<Row> rows) {
    page.currentPage().forEach(rows::add);
    return page.hasMorePages()
        ? page.fetchNextPage().thenCompose(next -> fetchRemaining(next, rows))
        : CompletableFuture.completedFuture(rows);
  }

  /** Writes; returns true if a quorum acknowledged it, false if only one node did. */
  public CompletionStage<Boolean> write(Statement<?> statement) {
    return fallback
        .execute(quorum ->
            write(
                statement, quorum ? CassandraDriverConfig.WRITE : CassandraDriverConfig.WRITE_ONE))
        .thenApply(result -> countDegraded(result, degradedWrites).quorum());
  }

  /** Binds a statement, writes it and waits; returns what {@link #write(Statement)} does. */
  public boolean writeAndWait(String cql, Object... values) {
    return await(write(bind(cql, values)));
  }

  /** Binds a query, and waits for what {@link #read} gives. */
  public QuorumResult<List<Row>> readAndWait(String cql, Object... values) {
    return await(read(bind(cql, values)));
  }

  /** Binds a statement and writes to a quorum; throws without one. Blocking. */
  public void writeWithQuorum(String cql, Object... values) {
    var _ = await(write(bind(cql, values), CassandraDriverConfig.WRITE));
  }

  private CompletionStage<AsyncResultSet> write(Statement<?> statement, String profile) {
    return session.executeAsync(statement.setExecutionProfileName(profile));
  }

  private static <T> QuorumResult<T> countDegraded(QuorumResult<T> result, Counter degraded) {
    if (!result.quorum()) {
      degraded.increment();
    }
    return result;
  }

  @Override
  public void close() {
    ring.close();
    try {
      session
          .closeAsync()
          .toCompletableFuture()
          .get(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      // The driver may wait for ever if the nodes do not agree on the schema.
      var _ = session.forceCloseAsync();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
