package io.trainyard.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.Row;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.node.testing.CassandraTables;
import io.trainyard.node.testing.RealServices;
import io.trainyard.node.testing.RealServicesExtension;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(RealServicesExtension.class)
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
      alterTable(BlobCompaction.OPTION);
    }
  }

  @Test
  void aNewTableMergesAllSmallFiles() {
    assertThat(compaction()).containsEntry("min_sstable_size", ONE_GIB);
  }

  @Test
  void theMasterUpgradesTheTableOfAnEarlierVersionAndKeepsItsData() {
    alterTable("compaction = {'class': 'SizeTieredCompactionStrategy'}");
    BlobStore store = new BlobStore(session, Clock.systemUTC(), meters);
    byte[] model = "stored before the upgrade".getBytes(StandardCharsets.UTF_8);
    String id = store.put(BlobKind.MODEL, ByteBuffer.wrap(model), Map.of()).id();
    assertThat(compaction()).doesNotContainKey("min_sstable_size");

    session.createSchema();

    assertThat(compaction()).containsEntry("min_sstable_size", ONE_GIB);
    assertThat(options().getString("read_repair")).isEqualTo("NONE");
    assertThat(options().getString("comment")).isEqualTo(TableFormat.COMMENT);
    assertThat(store.readRaw(id)).contains(ByteBuffer.wrap(model));
  }

  @Test
  void theMasterKeepsTheCompactionThatAnOperatorHasChosen() {
    alterTable("compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': 8}");

    session.createSchema();

    assertThat(compaction())
        .containsEntry("min_threshold", "8")
        .doesNotContainKey("min_sstable_size");
  }

  private void alterTable(String option) {
    CassandraTables.execute(session, "ALTER TABLE trainyard.blob_parts WITH " + option);
  }

  private Map<String, String> compaction() {
    return Objects.requireNonNull(options().getMap("compaction", String.class, String.class));
  }

  private Row options() {
    return Objects.requireNonNull(
        session
            .driver()
            .execute(
                "SELECT * FROM system_schema.tables"
                    + " WHERE keyspace_name = 'trainyard' AND table_name = 'blob_parts'")
            .one());
  }
}
