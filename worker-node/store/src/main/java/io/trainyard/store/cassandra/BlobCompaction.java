package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import java.util.Map;

/**
 * How Cassandra compacts {@code blob_parts}. Most bytes in it are checkpoints that are deleted
 * within minutes, and they leave the disk only when their file is merged with that of the
 * tombstone. By default only files of similar size are merged, so the table grows to three times
 * its content first. With this option, all files below 1 GiB count as similar.
 */
final class BlobCompaction {
  static final String TABLE = "blob_parts";
  static final String OPTION =
      "compaction = {'class': 'SizeTieredCompactionStrategy', 'min_sstable_size': %d}"
          .formatted(1L << 30);

  private static final Map<String, String> CASSANDRA_DEFAULT =
      Map.of(
          "class", "org.apache.cassandra.db.compaction.SizeTieredCompactionStrategy",
          "min_threshold", "4",
          "max_threshold", "32");

  private BlobCompaction() {}

  /** True for a table of an earlier version, unless an operator has chosen its compaction. */
  static boolean isCassandraDefault(TableMetadata table) {
    return CASSANDRA_DEFAULT.equals(
        table.getOptions().get(CqlIdentifier.fromInternal("compaction")));
  }
}
