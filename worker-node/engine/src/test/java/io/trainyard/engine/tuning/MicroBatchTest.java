package io.trainyard.engine.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MicroBatchTest {
  @Test
  void everyItemIsInOnePartOfBoundedSize() {
    Random random = new Random(1);
    for (int round = 0; round < 200; round++) {
      float[][] rows =
          random
              .ints(1 + random.nextInt(32), 2, 3 + round)
              .mapToObj(float[]::new)
              .toArray(float[][]::new);
      List<Integer> seen = new ArrayList<>();
      for (MicroBatch part : MicroBatch.of(rows, 32, row -> row.length)) {
        for (int i = 0; i < part.items().length; i++) {
          assertThat(part.trunkOutputs()[i]).isSameAs(rows[part.items()[i] - 32]);
          seen.add(part.items()[i]);
        }
        assertThat(Stream.of(part.trunkOutputs()).mapToInt(row -> row.length).sum())
            .isLessThanOrEqualTo(TailPass.MAX_TOKENS);
      }
      assertThat(seen).hasSize(rows.length).doesNotHaveDuplicates();
    }
  }

  @Test
  void eachPictureGetsAThread() {
    for (int pictures = 1; pictures <= TunableEncoder.ITEMS_AT_ONCE; pictures++) {
      assertThat(MicroBatch.of(new float[pictures][257], 0, row -> row.length)).hasSize(pictures);
    }
  }
}
