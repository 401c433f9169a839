package io.trainyard.data.item;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartitionTest {
  @Test
  void learnsEachClassAndTestsSomethingIfThereAreMoreGroupsThanClasses() {
    Random random = new Random(1);
    for (int round = 0; round < 1000; round++) {
      int classes = 1 + random.nextInt(5);
      int count = classes + 1 + random.nextInt(4);
      int[] groups =
          IntStream.concat(IntStream.range(0, count), random.ints(20, 0, count)).toArray();
      int[] labels = Arrays.stream(groups).map(group -> group % classes).toArray();

      byte[] parts = new Partition(groups, 0.9, 0.1).stratified(labels, 2, round);

      assertThat(parts).contains(1);
      assertThat(
              IntStream.range(0, parts.length)
                  .filter(i -> parts[i] == 0)
                  .map(i -> labels[i])
                  .distinct())
          .hasSize(classes);
    }
  }
}
