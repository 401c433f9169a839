package io.trainyard.node.dataset.version;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AddedItemsTest {
  @Test
  void aWindowHasASignalIfMoreThanAQuarterOfItsValuesChange() {
    assertThat(AddedItems.hasSignal(new float[] {0, 0, 0, 1, 2, 0, 0, 0})).isTrue();
  }

  @Test
  void aClickInSilenceIsNoSignal() {
    assertThat(AddedItems.hasSignal(new float[] {0, 0, 0, 9, 0, 0, 0, 0})).isFalse();
  }
}
