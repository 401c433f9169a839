package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CassandraSchemaTest {
  @Test
  void everyTableIsReadWithItsKey() {
    assertThat(CassandraSchema.tables())
        .containsOnlyKeys(
            "blobs",
            "blob_parts",
            "under_replicated",
            "datasets",
            "embeddings",
            "run_metrics",
            "run_metric_samples",
            "run_series",
            "run_logs",
            "run_media",
            "run_media_entries",
            "predict_tokens")
        .allSatisfy((name, columns) ->
            assertThat(columns).startsWith("(").contains("PRIMARY KEY").endsWith(")"));
  }

  /** A real table would hide a missing option, because the next master upgrades it. */
  @Test
  void createsOnlyBlobPartsWithItsOwnCompaction() {
    String columns = "(id text PRIMARY KEY)";

    assertThat(CassandraSchema.createTable("blob_parts", columns))
        .contains("'min_sstable_size': 1073741824");
    assertThat(CassandraSchema.createTable("blobs", columns)).doesNotContain("compaction");
  }
}
