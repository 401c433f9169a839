package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.store.StoreMetrics;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import io.trainyard.store.cassandra.session.TableCreationWaiter;
import io.trainyard.store.table.RunHistory;
import io.trainyard.store.testing.CassandraTables;
import io.trainyard.store.testing.CassandraTestPair;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.assertj.core.api.ThrowableAssert;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs two Cassandra nodes with two replicas; one of them is killed or frozen and comes back. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class CassandraNodeLossIT {

  private static final String UPGRADED_OPTION = "min_sstable_size";

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private CassandraTestPair pair;
  private CassandraSession session;
  private BlobStore store;
  private CassandraDatasets datasets;
  private RunHistory history;
  private MissingReplicaRepair missingReplicaRepair;

  @BeforeAll
  void start(@TempDir Path home) throws IOException, InterruptedException {
    pair = new CassandraTestPair(home);
    session = pair.open(meters);
    session.createSchema();
    store = CassandraTables.blobs(session, Clock.systemUTC(), meters);
    datasets = new CassandraDatasets(session);
    history = new RunHistory(new CassandraHistory(session));
    missingReplicaRepair =
        new MissingReplicaRepair(
            session,
            new CassandraBlobs(session, Clock.systemUTC(), meters),
            datasets,
            catalog(),
            meters,
            System::nanoTime);
    CassandraReadiness.awaitLargeWrites(session);
  }

  private DatasetCatalog catalog() {
    return new DatasetCatalog(datasets, store);
  }

  @AfterAll
  void end() throws IOException {
    session.close();
    pair.close();
  }

  private static ByteBuffer noise(long seed) {
    byte[] bytes = new byte[2_500_000];
    new Random(seed).nextBytes(bytes);
    return ByteBuffer.wrap(bytes);
  }

  @Test
  void keepsWorkingWhenANodeIsKilled() {
    BlobRecord before = store.put(BlobKind.MODEL, noise(1), Map.of());
    assertThat(before.underReplicated()).isFalse();

    // The master that starts below has to upgrade the table without the second node.
    BlobPartsOptions.set(session, BlobPartsOptions.CASSANDRA_DEFAULT);
    // A node pushes a change only to those that it deems alive, which it may not after a freeze.
    awaitCompactionOnBothNodes(/* upgraded= */ false);

    pair.killSecond();
    try {
      assertThatReadsAndWritesWork(before, 10);
      assertThatANewNodeStarts();
      assertThat(BlobPartsOptions.compaction(session)).containsKey(UPGRADED_OPTION);
    } finally {
      pair.returnSecond();
    }

    assertThatReplicasAreRestored(10);
    awaitCompactionOnBothNodes(/* upgraded= */ true);
  }

  @Test
  @Tag("release")
  void keepsWorkingWhenANodeFreezes() {
    BlobRecord before = store.put(BlobKind.MODEL, noise(2), Map.of());
    assertThat(before.underReplicated()).isFalse();

    pair.freezeSecond();
    try {
      assertThatReadsAndWritesWork(before, 20);
      assertThatANewNodeStarts();
    } finally {
      pair.thawSecond();
    }

    assertThatReplicasAreRestored(20);
  }

  @Test
  void aTableIsCreatedOnTheNodeThatMissedIt() {
    CassandraReadiness.awaitBothNodes(session);
    assertThat(session.driver().getMetadata().getNodes().values())
        .hasSize(2)
        .allSatisfy(this::assertThatItGetsItsTable);
  }

  private void assertThatItGetsItsTable(Node node) {
    NodeWithoutTable lacking = new NodeWithoutTable(session.driver(), node);

    new CassandraSchema(lacking, pair.settings()).create(new TableCreationWaiter());

    assertThat(lacking.creations).extracting(SimpleStatement::getNode).containsExactly(node);
    assertThat(lacking.creations.get(0).getQuery()).contains("trainyard.under_replicated ");
  }

  private void assertThatReadsAndWritesWork(BlobRecord before, long seed) {
    assertThat(store.readRaw(before.id())).isPresent();
    BlobRecord after = store.putVerified(BlobKind.CHECKPOINT, noise(seed), Map.of());
    assertThat(after.underReplicated()).isTrue();
    assertThat(datasets.put(DatasetRowFixture.underReplicated("set-" + seed, "set-" + seed)))
        .isFalse();
    assertThat(datasets.all()).extracting(e -> e.view().id()).contains("set-" + seed);
    history.appendLogs(List.of(line(seed))).join();
    assertThat(history.logs("run-" + seed, 10).lines()).containsExactly(line(seed));
    assertThatOneNodeCannotProveAbsence();
    assertThat(session.isDegraded()).isTrue();
    missingReplicaRepair.tick();
    assertThat(waiting()).isEqualTo(2);
    assertThat(store.find(after.id()).orElseThrow().underReplicated()).isTrue();
    assertThat(degraded("read")).isPositive();
    assertThat(degraded("write")).isPositive();
    awaitHealth(Health.State.DEGRADED);
    assertThat(health().why()).contains("1 of 2 nodes", "127.0.0.2", "2 blobs and datasets");
  }

  /** The node that answers may have missed the write. */
  private void assertThatOneNodeCannotProveAbsence() {
    DatasetCatalog catalog = new DatasetCatalog(datasets, store);
    assertThatItIsUnknown(() -> catalog.find("nobody's"));
    assertThatItIsUnknown(() -> store.find("0".repeat(64)));
  }

  private static void assertThatItIsUnknown(ThrowableAssert.ThrowingCallable question) {
    assertThatThrownBy(question)
        .asInstanceOf(InstanceOfAssertFactories.type(TrainyardException.class))
        .returns(ErrorCode.CASSANDRA_UNAVAILABLE, TrainyardException::code);
  }

  private Health.Dependency health() {
    return CassandraCheck.check(session::checkNodes, new ReplicationReport(session)::summarize);
  }

  /** A node that has just restarted may take longer than the second that a check waits. */
  private void awaitHealth(Health.State state) {
    await().untilAsserted(() -> assertThat(health().status()).isEqualTo(state));
  }

  private double degraded(String operation) {
    return meters
        .counter(StoreMetrics.DEGRADED_OPERATIONS, StoreMetrics.OPERATION, operation)
        .count();
  }

  private double waiting() {
    return meters.get(StoreMetrics.UNDER_REPLICATED).gauge().value();
  }

  private static LogLine line(long seed) {
    return new LogLine(
        "worker-1", "run-" + seed, 1, 1, "INFO", "a.Logger", "still here", Instant.EPOCH);
  }

  private void assertThatANewNodeStarts() {
    SimpleMeterRegistry own = new SimpleMeterRegistry();
    try (CassandraSession another = pair.open(own)) {
      another.createSchema();
      another.awaitSchema(Duration.ofSeconds(10));
      assertThat(new CassandraDatasets(another).all()).isNotEmpty();
      BlobStore blobs = CassandraTables.blobs(another, Clock.systemUTC(), own);
      blobs.put(BlobKind.MODEL, noise(99), Map.of());
    }
  }

  private void awaitCompactionOnBothNodes(boolean upgraded) {
    await()
        .ignoreExceptionsInstanceOf(TrainyardException.class)
        .untilAsserted(() ->
            assertThat(session.driver().getMetadata().getNodes().values())
                .map(
                    node -> BlobPartsOptions.compaction(session, node).containsKey(UPGRADED_OPTION))
                .containsExactly(upgraded, upgraded));
  }

  /** A new process finds the marks, too. */
  private void assertThatReplicasAreRestored(long seed) {
    SimpleMeterRegistry own = new SimpleMeterRegistry();
    MissingReplicaRepair restarted =
        new MissingReplicaRepair(
            session,
            new CassandraBlobs(session, Clock.systemUTC(), meters),
            datasets,
            catalog(),
            own,
            System::nanoTime);
    await()
        .ignoreExceptionsInstanceOf(TrainyardException.class)
        .untilAsserted(() -> {
          restarted.tick();
          // The gauge alone proves nothing: it is also zero until a tick has read the marks.
          assertThat(new RepairMarks(session).list())
              .isEqualTo(new QuorumResult<>(List.of(), /* quorum= */ true));
          assertThat(own.get(StoreMetrics.UNDER_REPLICATED).gauge().value()).isZero();
        });
    await()
        .untilAsserted(() -> {
          missingReplicaRepair.tick();
          assertThat(waiting()).isZero();
        });
    String id = Checksums.sha256(noise(seed));
    assertThat(store.find(id).orElseThrow().underReplicated()).isFalse();
    CassandraReadiness.awaitBothNodes(session);
    for (Node node : session.replicasOf(id)) {
      assertThat(new BlobPartTable(session).readFrom(node, id, 0)).hasSize(3);
    }
    assertThat(datasets.all())
        .filteredOn(row -> row.view().id().equals("set-" + seed))
        .singleElement()
        .satisfies(row -> assertThat(row.view().copies()).isEqualTo(2))
        .satisfies(row -> assertThat(row.sources()).containsExactly("digest"));
    awaitHealth(Health.State.UP);
    assertThat(session.isDegraded()).isFalse();
  }
}
