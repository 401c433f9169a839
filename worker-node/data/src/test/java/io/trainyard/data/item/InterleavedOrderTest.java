package io.trainyard.data.item;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InterleavedOrderTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 6, 7, 12, 100, 997, 10_000, 60_000})
  void visitsEveryItemOnce(long items) {
    InterleavedOrder order = new InterleavedOrder(items);

    assertThat(LongStream.range(0, items).map(order::indexAt).sorted().toArray())
        .isEqualTo(LongStream.range(0, items).toArray());
  }

  @Test
  void mixesASetSortedByClass() {
    InterleavedOrder order = new InterleavedOrder(60_000);

    for (int window = 0; window < 600; window++) {
      Set<Long> classes = new HashSet<>();
      for (int i = 0; i < 100; i++) {
        classes.add(order.indexAt(window * 100L + i) / 6_000);
      }
      assertThat(classes).hasSize(10);
    }
  }

  @Test
  void supportsTheLargestDatasets() {
    InterleavedOrder order = new InterleavedOrder(Integer.MAX_VALUE);

    assertThat(order.indexAt(Integer.MAX_VALUE - 1L)).isBetween(0L, (long) Integer.MAX_VALUE);
  }
}
