package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.node.dataset.stored.VersionChains;
import io.trainyard.store.table.DatasetTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VersionChainsTest {

  private static final DatasetView FIRST = VersionsFixture.view("1", "d", null);
  private static final DatasetView SECOND =
      VersionsFixture.view(
          "2",
          "d",
          new VersionInfo(2, "1", new VersionChanges(1, 0, 0, 0, 0, Map.of(), null), null));

  @ParameterizedTest
  @ValueSource(strings = {"d@1", "d@2"})
  void noDatasetTakesTheNameOfAVersion(String name) {
    DatasetPublisher.checkName(rows(FIRST), "other", name, "digest");
    DatasetPublisher.checkName(rows(FIRST, SECOND), "other", "d@3", "digest");

    VersionsFixture.assertRefused(
        ErrorCode.NAME_TAKEN,
        name,
        () -> DatasetPublisher.checkName(rows(FIRST, SECOND), "other", name, "digest"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"d@1", "d@2"})
  void noVersionTakesTheNameOfADataset(String name) {
    VersionChains chains =
        new VersionChains(List.of(FIRST, VersionsFixture.view("other", name, null)));

    assertThat(chains.ambiguousWith("d", 1)).isEmpty();
    assertThat(chains.ambiguousWith("d", 2)).contains(name);
  }

  private static List<DatasetTable.DatasetRow> rows(DatasetView... views) {
    return Stream.of(views).map(view -> new DatasetTable.DatasetRow(view, Set.of())).toList();
  }
}
