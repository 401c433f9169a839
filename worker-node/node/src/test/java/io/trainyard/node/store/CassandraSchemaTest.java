package io.trainyard.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CassandraSchemaTest {

  /** A real table would hide a missing option, because the next master upgrades it. */
  @Test
  void createsOnlyBlobPartsWithItsOwnCompaction() {
    String columns = "(id text PRIMARY KEY)";

    assertThat(CassandraSchema.createTable("blob_parts", columns))
        .contains("'min_sstable_size': 1073741824");
    assertThat(CassandraSchema.createTable("blobs", columns)).doesNotContain("compaction");
  }
}
