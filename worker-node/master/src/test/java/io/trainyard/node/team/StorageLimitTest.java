package io.trainyard.node.team;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.node.dataset.VersionsFixture;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StorageLimitTest {
  @Test
  void eachVersionCountsWithWhatItAdds() throws IOException {
    assertThat(used(version(1, 100, null), version(2, 100, 90L), version(3, 105, 10L)))
        .isEqualTo(200);
  }

  @Test
  void theOldestThatIsLeftCountsWhole() throws IOException {
    assertThat(used(version(2, 100, 90L), version(3, 105, 10L))).isEqualTo(110);
  }

  @Test
  void anUpgradeAddsNothingForStoredVersions() throws IOException {
    DatasetView first = version(1, 100, null);

    assertThat(used(first, version(2, 120, null), version(3, 80, null))).isEqualTo(120);
    assertThat(used(first, version(2, 120, null), version(3, 120, 7L))).isEqualTo(127);
  }

  private static long used(DatasetView... versions) {
    return StorageLimit.bytesOfVersions(List.of(versions));
  }

  private static DatasetView version(int number, long stored, @Nullable Long added)
      throws IOException {
    VersionChanges changes = new VersionChanges(1, 0, 0, 0, 0, Map.of(), null);
    VersionInfo info = number == 1 ? null : new VersionInfo(number, "parent", changes, added);
    ObjectNode view = (ObjectNode) Json.tree(Json.bytes(VersionsFixture.view("id", "d", info)));
    return Json.read(Json.bytes(view.put("storedBytes", stored)), DatasetView.class);
  }
}
