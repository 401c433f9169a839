package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.cql.Row;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobRetention;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.blob.DroppedCheckpoints;
import io.trainyard.store.blob.LeftoverBlobs;
import io.trainyard.store.blob.NamedRuns;
import io.trainyard.store.blob.TimestampedBlobRecord;
import io.trainyard.store.cassandra.session.CassandraLogin;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.CassandraSettings;
import io.trainyard.store.cassandra.session.SlowStoreRetry;
import io.trainyard.store.testing.CassandraTables;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import io.trainyard.store.testing.Samples;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** What only Cassandra's blobs have: parts, their checksums, and a login. */
@ExtendWith(RealServicesExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("long")
class CassandraBlobsIT {
  @AutoClose private CassandraSession session;
  private BlobStore store;

  @BeforeAll
  void connect(RealServices services) {
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    session = services.cassandra(meters);
    store = CassandraTables.blobs(session, Clock.systemUTC(), meters);
  }

  @Test
  void pruningDeletesThePartsOfALargeCheckpointWithoutARecord() {
    CassandraTables.truncate(session, "blobs", "blob_parts");
    BlobPartTable parts = new BlobPartTable(session);
    ByteBuffer part = ByteBuffer.allocate(BlobPartTable.PART_BYTES);
    long at = TimestampedBlobRecord.toMicros(Instant.now());
    for (int i = 0; i < 60; i++) {
      int number = i;
      SlowStoreRetry.REAL_TIME.call(() -> {
        parts.writeWithQuorum("large", number, part, at);
        return true;
      });
    }
    Duration day = Duration.ofHours(25);
    BlobRetention retention = new BlobRetention(new DroppedCheckpoints(), new NamedRuns(), day);
    LeftoverBlobs leftovers = new LeftoverBlobs(store, retention);
    Instant now = Instant.now();

    leftovers.fragments(now).forEach(id -> leftovers.deleteFragment(id, now));

    assertThat(parts.ids()).isEmpty();
  }

  @Test
  void rejectsDamagedBytes() {
    BlobRecord blob = store.put(BlobKind.MODEL, Samples.noise(3_000_000, 4), Map.of());
    CassandraTables.flip(session, blob.id(), 1, false);

    assertThatThrownBy(() -> store.readRaw(blob.id()))
        .isInstanceOf(CorruptBlobException.class)
        .hasMessageContaining(blob.id())
        .hasMessageContaining("none of its 1 copies");
    ByteArrayOutputStream copied = new ByteArrayOutputStream();
    assertThatThrownBy(() -> store.copyTo(blob.id(), copied))
        .isInstanceOf(CorruptBlobException.class);
    assertThat(copied.size()).isZero();
  }

  @Test
  void rejectsABlobWithAMissingPart() {
    BlobRecord blob = store.put(BlobKind.MODEL, Samples.noise(3_000_000, 6), Map.of());
    session
        .driver()
        .execute("DELETE FROM trainyard.blob_parts WHERE blob_id = ? AND part = 2", blob.id());

    assertThatThrownBy(() -> store.readRaw(blob.id()))
        .isInstanceOf(CorruptBlobException.class)
        .hasMessageContaining("none of its 1 copies");
  }

  @Test
  void readRepairIsOffAndChecksumsAreVerifiedAtEachRead() {
    Row options =
        session
            .driver()
            .execute(
                "SELECT read_repair, crc_check_chance FROM system_schema.tables"
                    + " WHERE keyspace_name = 'trainyard' AND table_name = 'blob_parts'")
            .one();

    assertThat(options).isNotNull();
    assertThat(options.getString("read_repair")).isEqualTo("NONE");
    assertThat(options.getDouble("crc_check_chance")).isEqualTo(1.0);
  }

  @Test
  void cassandraRefusesAWrongPassword(RealServices services) {
    CassandraSettings right = services.cassandraSettings();
    CassandraSettings wrong =
        new CassandraSettings(
            right.contactPoints(),
            right.datacenter(),
            1,
            new CassandraLogin("trainyard", "wrong"),
            false);

    assertThatThrownBy(() ->
            CassandraSession.open(
                wrong, java.time.Duration.ofSeconds(3), new SimpleMeterRegistry()))
        .isInstanceOf(TrainyardException.class);
  }

  @Test
  void reportsThatNoCassandraNodeAnswered(RealServices services) {
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    CassandraSettings nowhere =
        new CassandraSettings(
            List.of(new java.net.InetSocketAddress(java.net.InetAddress.getLoopbackAddress(), 1)),
            services.cassandraSettings().datacenter(),
            1,
            null,
            false);

    assertThatThrownBy(
            () -> CassandraSession.open(nowhere, java.time.Duration.ofSeconds(1), meters))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining("No Cassandra node answered");
  }

  @Test
  void rejectsDamagedBytesWithAMatchingPartChecksum() {
    BlobRecord blob = store.put(BlobKind.MODEL, Samples.noise(1_000_000, 5), Map.of());
    CassandraTables.flip(session, blob.id(), 0, true);

    assertThatThrownBy(() -> store.readRaw(blob.id()))
        .isInstanceOf(CorruptBlobException.class)
        .hasMessageContaining("none of its 1 copies");
  }
}
