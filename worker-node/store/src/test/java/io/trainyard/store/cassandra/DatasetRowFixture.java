package io.trainyard.store.cassandra;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.store.table.DatasetTable;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Rows of the dataset table for tests. */
public final class DatasetRowFixture {
  private DatasetRowFixture() {}

  /** A dataset that was stored while a node was down. */
  public static DatasetTable.DatasetRow underReplicated(String id, String name) {
    DatasetView view =
        new DatasetView(
            id,
            name,
            "test",
            true,
            Instant.EPOCH,
            List.of(1),
            1,
            List.of("a"),
            1,
            0,
            0,
            1,
            1,
            1,
            1,
            List.of(),
            DatasetManifest.IMAGE_CLASSIFICATION,
            List.of(),
            List.of(),
            List.of(),
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    return new DatasetTable.DatasetRow(view, Set.of("digest"));
  }
}
