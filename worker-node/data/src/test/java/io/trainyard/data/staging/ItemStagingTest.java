package io.trainyard.data.staging;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.item.Split;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ItemStagingTest {
  @Test
  void saysHowToMergeClassesWithSimilarNames(@TempDir Path folder) throws IOException {
    StagingLimits limits = new StagingLimits(1 << 20, () -> {});
    try (ItemStaging staging = ItemStaging.open(folder, limits, HoldOut.NONE)) {
      for (String name : List.of("cat", "Cat", "dog", "cat", "Cat", "dog")) {
        staging.add(Split.TRAINING, name, new byte[1]);
      }

      assertThat(staging.check(false))
          .singleElement()
          .asString()
          .startsWith("Classes Cat / cat differ only in letter case or a final period.");
    }
  }
}
