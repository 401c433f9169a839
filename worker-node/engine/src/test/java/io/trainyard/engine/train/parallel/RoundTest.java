package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoundTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void shardsHaveEachItemOnce(int shards) {
    Round round = new Round(1, 0, shards, List.of(0.001), false);
    for (int size = 1; size <= 9; size++) {
      int items = size;
      int[] starts =
          IntStream.rangeClosed(0, shards).map(shard -> round.shardStart(items, shard)).toArray();

      assertThat(starts).isSorted().startsWith(0).endsWith(items);
    }
  }
}
