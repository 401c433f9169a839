package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.store.StoreMetrics;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.testing.CassandraTables;
import io.trainyard.store.testing.CassandraTestPair;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs two Cassandra nodes with two replicas, and damages one or both replicas of a blob. */
@Tag("long")
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class DamagedBlobRepairIT {
  private final Map<String, ByteBuffer> intactParts = new ConcurrentHashMap<>();
  private SimpleMeterRegistry meters;
  private CassandraTestPair pair;
  private CassandraSession session;
  private BlobStore store;

  @BeforeAll
  void start(@TempDir Path home) throws IOException, InterruptedException {
    pair = new CassandraTestPair(home);
    session = pair.open(new SimpleMeterRegistry());
    // Like an older data folder, with the keyspace but without tables.
    CassandraTables.execute(
        session,
        "CREATE KEYSPACE trainyard WITH replication ="
            + " {'class': 'NetworkTopologyStrategy', 'dc1': 2}");
    session.createSchema();
    readEachNodeSeparately();
    CassandraReadiness.awaitLargeWrites(session);
  }

  /** By default, a node that reads slowly also asks the other replica and may return that copy. */
  private void readEachNodeSeparately() {
    CassandraTables.execute(
        session, "ALTER TABLE trainyard.blob_parts WITH speculative_retry = 'NEVER'");
  }

  @BeforeEach
  void count() {
    meters = new SimpleMeterRegistry();
    store = CassandraTables.blobs(session, Clock.systemUTC(), meters);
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

  /**
   * While the keyspace has one replica, a write reaches only one node. A busy node learns late of
   * each change, and may damage both, so this can take several tries.
   */
  private void damageOneReplica(String id, boolean forged) {
    ByteBuffer intact = intactPart(id);
    await()
        .ignoreException(ConditionTimeoutException.class)
        .untilAsserted(() -> {
          writeSecondPart(id, intact, intact);
          copies(1);
          flip(id, forged);
          copies(2);
          await()
              .atMost(Duration.ofSeconds(15))
              .ignoreExceptionsInstanceOf(TrainyardException.class)
              .until(() -> rightCopies(id) == 1);
        });
  }

  private void copies(int replicas) {
    execute(
        "ALTER KEYSPACE trainyard WITH replication ="
            + " {'class': 'NetworkTopologyStrategy', 'dc1': %d}".formatted(replicas));
    await().until(() -> tokenMapSays(replicas));
  }

  /** Always through the same node, which knows its own change of the keyspace at once. */
  private void execute(String cql, Object... values) {
    Node first = new TreeMap<>(session.driver().getMetadata().getNodes()).firstEntry().getValue();
    SimpleStatement statement =
        SimpleStatement.newInstance(cql, values).setNode(first).setTimeout(Duration.ofMinutes(1));
    // Cassandra gives a write only two seconds.
    await()
        .ignoreExceptionsInstanceOf(WriteTimeoutException.class)
        .untilAsserted(() -> session.driver().execute(statement));
  }

  private boolean tokenMapSays(int replicas) {
    return session
            .driver()
            .getMetadata()
            .getTokenMap()
            .orElseThrow()
            .getReplicas("trainyard", ByteBuffer.wrap(new byte[] {1}))
            .size()
        == replicas;
  }

  private void flip(String id, boolean forged) {
    ByteBuffer intact = intactPart(id);
    byte[] bytes = Checksums.toArray(intact).clone();
    bytes[1000] ^= 1;
    ByteBuffer damaged = ByteBuffer.wrap(bytes);
    writeSecondPart(id, damaged, forged ? damaged : intact);
  }

  private void writeSecondPart(String id, ByteBuffer bytes, ByteBuffer checksummed) {
    execute(
        "INSERT INTO trainyard.blob_parts (blob_id, part, bytes, crc32c) VALUES (?, 1, ?, ?)",
        id,
        bytes,
        Checksums.crc32c(checksummed));
  }

  /** Number of replicas on which part 1 is intact. */
  private long rightCopies(String id) {
    ByteBuffer intact = intactPart(id);
    return session.replicasOf(id).stream()
        .map(node -> new BlobPartTable(session).readFrom(node, id, 0).get(1))
        .filter(part -> part != null && part.bytes().equals(intact))
        .count();
  }

  private ByteBuffer intactPart(String id) {
    return intactParts.computeIfAbsent(id, _ -> secondPart(noise(seedOf(id)))).duplicate();
  }

  private static long seedOf(String id) {
    for (long seed = 1; seed < 10; seed++) {
      if (Checksums.sha256(noise(seed)).equals(id)) {
        return seed;
      }
    }
    throw new IllegalArgumentException(id);
  }

  private double damaged(String outcome) {
    return meters.counter(StoreMetrics.BLOBS_DAMAGED, StoreMetrics.OUTCOME, outcome).count();
  }

  @Test
  void readsTheIntactReplicaAndRepairsTheOther() {
    String id = store.put(BlobKind.MODEL, noise(1), Map.of()).id();
    damageOneReplica(id, false);

    assertThat(store.readRaw(id)).contains(noise(1));

    assertThat(rightCopies(id)).isEqualTo(2);
    assertThat(damaged("healed")).isEqualTo(1);
    store.verify(id);
    assertThat(damaged("healed")).isEqualTo(1);
  }

  @Test
  void repairsADamagedPartWithAMatchingChecksum() {
    String id = store.put(BlobKind.CHECKPOINT, noise(2), Map.of()).id();
    damageOneReplica(id, true);

    store.verify(id);

    assertThat(rightCopies(id)).isEqualTo(2);
    assertThat(damaged("healed")).isEqualTo(1);
  }

  @Test
  void streamsTheCorrectBytesOfADamagedModel() throws IOException {
    String id = store.put(BlobKind.MODEL, noise(3), Map.of()).id();
    damageOneReplica(id, false);
    ByteArrayOutputStream copied = new ByteArrayOutputStream();

    assertThat(store.copyTo(id, copied)).isTrue();

    assertThat(ByteBuffer.wrap(copied.toByteArray())).isEqualTo(noise(3));
    assertThat(rightCopies(id)).isEqualTo(2);
  }

  @Test
  void restoresReplicasOfABlobThatOnlyItsRecordMarks() {
    String id = store.put(BlobKind.MODEL, noise(5), Map.of()).id();
    new BlobTable(session).write(store.find(id).orElseThrow().withUnderReplicated(true));

    scrubber(System::nanoTime).tick();

    assertThat(store.find(id).orElseThrow().underReplicated()).isFalse();
    assertThat(meters.counter(StoreMetrics.SCRUBBED, StoreMetrics.OUTCOME, "copied").count())
        .isEqualTo(1);
    assertThat(meters.get(StoreMetrics.UNDER_REPLICATED).gauge().value()).isZero();
  }

  private MissingReplicaRepair scrubber(LongSupplier nanoTime) {
    CassandraDatasets datasets = new CassandraDatasets(session);
    DatasetCatalog catalog = new DatasetCatalog(datasets, store);
    return new MissingReplicaRepair(
        session,
        new CassandraBlobs(session, Clock.systemUTC(), meters),
        datasets,
        catalog,
        meters,
        nanoTime);
  }

  /**
   * Stores a dataset as if a node had been down: the dataset, its chunk and its manifest may each
   * have one replica.
   */
  private void storeOnce(String name, String chunk) {
    new BlobTable(session).write(store.find(chunk).orElseThrow().withUnderReplicated(true));
    DatasetSplit none = new DatasetSplit(0, List.of());
    DatasetSplit training = new DatasetSplit(1, List.of(chunk));
    byte[] manifest =
        Json.bytes(
            new DatasetManifest(
                DatasetManifest.IMAGE_CLASSIFICATION,
                List.of(1),
                1,
                List.of(name),
                true,
                NumberFormat.BYTE,
                List.of(),
                training,
                none,
                none,
                null,
                null,
                null,
                null,
                null,
                null,
                null));
    String id = store.put(BlobKind.MANIFEST, ByteBuffer.wrap(manifest), Map.of()).id();
    new CassandraDatasets(session).put(DatasetRowFixture.underReplicated(id, name));
  }

  private int copiesOf(String name) {
    return new CassandraDatasets(session)
        .all().stream()
            .map(DatasetTable.DatasetRow::view)
            .filter(view -> view.name().equals(name))
            .mapToInt(DatasetView::copies)
            .sum();
  }

  private String health() {
    return String.valueOf(
        CassandraCheck.check(session::checkNodes, new ReplicationReport(session)::summarize).why());
  }

  private double gauge(String name) {
    return meters.get(name).gauge().value();
  }

  @Test
  void aLostBlobAffectsOnlyItsDatasetAndIsReported() {
    AtomicLong nanos = new AtomicLong();
    String lost = store.put(BlobKind.CHUNK, noise(6), Map.of()).id();
    String right = store.put(BlobKind.CHUNK, noise(7), Map.of()).id();
    storeOnce("spoilt", lost);
    storeOnce("sound", right);
    flip(lost, false);
    MissingReplicaRepair missingReplicaRepair = scrubber(nanos::get);

    missingReplicaRepair.tick();

    assertThat(copiesOf("sound")).isEqualTo(2);
    assertThat(copiesOf("spoilt")).isEqualTo(1);
    assertThat(gauge(StoreMetrics.UNDER_REPLICATED)).isZero();
    assertThat(gauge(StoreMetrics.BLOBS_LOST)).isEqualTo(1);
    assertThat(health())
        .isEqualTo(
            "No intact copy of chunk %.12s of dataset spoilt is left. Store the dataset again; a run"
                    .formatted(lost)
                + " takes an older checkpoint.");

    store.put(BlobKind.CHUNK, noise(6), Map.of());
    nanos.addAndGet(Duration.ofSeconds(10).toNanos());
    missingReplicaRepair.tick();
    missingReplicaRepair.tick();

    assertThat(copiesOf("spoilt")).isEqualTo(2);
    assertThat(gauge(StoreMetrics.BLOBS_LOST)).isZero();
    assertThat(new ReplicationReport(session).summarize(session.checkNodes()))
        .isEqualTo(ReplicationReport.Summary.ALL_INTACT);
  }

  @Test
  void namesTheBlobWhenBothReplicasAreDamaged() {
    String id = store.put(BlobKind.MODEL, noise(4), Map.of()).id();
    flip(id, false);
    assertThat(rightCopies(id)).isZero();

    assertThatThrownBy(() -> store.readRaw(id))
        .isInstanceOf(CorruptBlobException.class)
        .hasMessageContaining(id)
        .hasMessageContaining("none of its 2 copies");
    assertThat(damaged("lost")).isEqualTo(1);
    assertThat(store.find(id).orElseThrow().isDamaged()).isTrue();

    store.put(BlobKind.MODEL, noise(4), Map.of());
    assertThat(rightCopies(id)).isEqualTo(2);
    store.verify(id);
    assertThat(store.find(id).orElseThrow().isDamaged()).isFalse();
  }

  private static ByteBuffer secondPart(ByteBuffer stored) {
    int from = BlobPartTable.PART_BYTES;
    return stored.slice(stored.position() + from, Math.min(from, stored.remaining() - from));
  }
}
