package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.testing.CassandraTables;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(RealServicesExtension.class)
@Tag("long")
class BlobCompactionIT {
  private static final String ONE_GIB = "1073741824";

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final CassandraSession session;

  BlobCompactionIT(RealServices services) {
    session = services.cassandra(meters);
  }

  @AfterEach
  void restoreTheSharedTable() {
    try (session) {
      BlobPartsOptions.set(session, BlobCompaction.OPTION);
    }
  }

  @Test
  void theMasterUpgradesTheTableOfAnEarlierVersionAndKeepsItsData() {
    BlobPartsOptions.set(session, BlobPartsOptions.CASSANDRA_DEFAULT);
    BlobStore store = CassandraTables.blobs(session, Clock.systemUTC(), meters);
    byte[] model = "stored before the upgrade".getBytes(StandardCharsets.UTF_8);
    String id = store.put(BlobKind.MODEL, ByteBuffer.wrap(model), Map.of()).id();
    assertThat(BlobPartsOptions.compaction(session)).doesNotContainKey("min_sstable_size");

    session.createSchema();

    assertThat(BlobPartsOptions.compaction(session)).containsEntry("min_sstable_size", ONE_GIB);
    assertThat(BlobPartsOptions.all(session).getString("read_repair")).isEqualTo("NONE");
    assertThat(BlobPartsOptions.all(session).getString("comment")).isEqualTo(TableFormat.COMMENT);
    assertThat(store.readRaw(id)).contains(ByteBuffer.wrap(model));
  }

  @Test
  void theMasterMarksTheTablesOfAnEarlierVersionSoThatItRefusesThem() {
    CassandraTables.execute(
        session, "ALTER TABLE trainyard.blobs WITH comment = 'trainyard format 1'");

    session.createSchema();

    String comment = "SELECT comment FROM system_schema.tables WHERE keyspace_name = 'trainyard'";
    assertThat(session.driver().execute(comment))
        .extracting(row -> row.getString(0))
        .containsOnly(TableFormat.COMMENT);
  }

  @Test
  void theMasterKeepsTheCompactionThatAnOperatorHasChosen() {
    BlobPartsOptions.set(
        session, "compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': 8}");

    session.createSchema();

    assertThat(BlobPartsOptions.compaction(session))
        .containsEntry("min_threshold", "8")
        .doesNotContainKey("min_sstable_size");
  }
}
