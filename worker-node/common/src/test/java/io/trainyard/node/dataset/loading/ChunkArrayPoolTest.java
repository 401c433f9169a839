package io.trainyard.node.dataset.loading;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChunkArrayPoolTest {
  private final ChunkArrayPool pool = new ChunkArrayPool(10);

  @Test
  void handsOutAReturnedArrayOnce() {
    byte[] array = pool.take(10);
    pool.giveBack(array);

    assertThat(pool.take(10)).isSameAs(array);
    assertThat(pool.take(10)).isNotSameAs(array);
  }

  @Test
  void doesNotMixTheSmallerLastChunkWithFullOnes() {
    byte[] full = new byte[10];
    pool.giveBack(new byte[4]);
    pool.giveBack(full);

    assertThat(pool.take(4)).hasSize(4);
    assertThat(pool.take(10)).isSameAs(full);
  }
}
