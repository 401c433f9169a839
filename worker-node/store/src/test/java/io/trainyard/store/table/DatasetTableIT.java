package io.trainyard.store.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.store.table.DatasetTable.DatasetRow;
import io.trainyard.store.testing.Samples;
import io.trainyard.store.testing.TestStores;
import io.trainyard.store.testing.WithBothStores;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

@WithBothStores
record DatasetTableIT(TestStores stores) {
  private List<DatasetRow> rows(String prefix) {
    return stores.stores().datasets().allWithQuorum().stream()
        .filter(row -> row.view().id().startsWith(prefix))
        .toList();
  }

  @Test
  void listsTheLastRowOfEachIdInOrder() {
    DatasetTable table = stores.stores().datasets();
    DatasetRow renamed = new DatasetRow(Samples.dataset("put-b", "Größe").view(), Set.of());

    table.put(Samples.dataset("put-b", "old"));
    table.put(Samples.dataset("put-a", "first"));
    table.put(renamed);

    assertThat(rows("put")).containsExactly(Samples.dataset("put-a", "first"), renamed);
    assertThat(table.list()).isEqualTo(new DatasetTable.Listing(table.allWithQuorum(), true));
  }

  @Test
  void addsSourcesOnlyToADatasetThatExists() {
    DatasetTable table = stores.stores().datasets();
    table.put(Samples.dataset("source", "name"));

    table.addSource("source", "another");
    table.addSource("source", "another");
    assertThat(rows("source").get(0).sources()).containsOnly("digest", "another");

    table.remove("source");
    table.addSource("source", "late");
    assertThat(rows("source")).isEmpty();
  }
}
