package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreeDiskCheckTest {
  @TempDir Path folder;

  @Test
  void refusesEmbeddingsThatWouldUseUpTheReserve() {
    FreeDiskCheck disk = new FreeDiskCheck(folder, 200_000_000, of -> 900_000_000L);

    disk.checkRoomForEncoding(700_000_000);
    assertThatThrownBy(() -> disk.checkRoomForEncoding(750_000_000))
        .hasMessageContainingAll("needs 950 MB", "only 900 MB are free");
  }
}
