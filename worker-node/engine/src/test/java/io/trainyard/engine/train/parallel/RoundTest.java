package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoundTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void shardsHaveEachItemOnce(int shards) {
    Round round = new Round(1, 0, Collections.nCopies(shards, 1), List.of(0.001), false);
    for (int size = 1; size <= 9; size++) {
      int items = size;
      int[] starts =
          IntStream.rangeClosed(0, shards).map(shard -> round.shardStart(items, shard)).toArray();

      assertThat(starts).isSorted().startsWith(0).endsWith(items);
    }
  }

  @Test
  void shardsFollowTheirWeightsAlsoInASmallLastBatch() {
    Round round = new Round(1, 0, List.of(96, 32), List.of(0.001), false);

    assertThat(round.fraction(1)).isEqualTo(0.25);
    assertThat(IntStream.of(128, 8, 1).map(items -> round.shardStart(items, 1)))
        .containsExactly(96, 6, 1);
  }
}
