package io.trainyard.node.dataset.loading;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatasetMemoryLimitsTest {
  private static final long CHUNK = 5_000_000;

  /** MNIST has 14 chunks. */
  @ParameterizedTest
  @CsvSource({"14, 13", "2, 1", "1, 1", "33, 32", "200, 32"})
  void aStreamedDatasetTakesNoMoreMemoryThanAHeldOne(int heldChunks, int window) {
    DatasetMemoryLimits limits = new DatasetMemoryLimits(heldChunks * CHUNK, 32);

    assertThat(limits.fits(heldChunks)).isTrue();
    assertThat(limits.fits(heldChunks + 1L)).isFalse();
    assertThat(limits.streamedWindow()).isEqualTo(window);
  }

  @Test
  void theWindowIsAsChosenIfEveryDatasetIsStreamed() {
    assertThat(new DatasetMemoryLimits(0, 32).streamedWindow()).isEqualTo(32);
  }

  @ParameterizedTest
  @CsvSource({"250, 0, 250", "250, 90, 250", "250, 200, 140", "250, 400, 35", "0, 400, 0"})
  void aLargeNetworkTakesItsRoomFromTheDataset(long held, long network, long rest) {
    DatasetMemoryLimits limits = new DatasetMemoryLimits(held * 1_000_000, 32);

    assertThat(limits.beside(network * 1_000_000).heldBytes()).isEqualTo(rest * 1_000_000);
  }
}
