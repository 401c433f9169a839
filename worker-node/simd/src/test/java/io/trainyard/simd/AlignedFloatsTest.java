package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class AlignedFloatsTest {
  /**
   * Arrays of these lengths follow each other in the heap, so they begin at each multiple of 8
   * bytes.
   */
  @Test
  void theOriginFollowsThePlaceOfTheArrayAndLeavesRoom() {
    Set<Integer> origins = new HashSet<>();
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 1000; i++) {
      float[] numbers = new float[random.nextInt(1, 50)];
      Arrays.fill(numbers, 7);
      AlignedFloats copy = new AlignedFloats().copy(numbers, 0, numbers.length);
      assertThat(Arrays.copyOfRange(copy.array, copy.origin, copy.origin + numbers.length))
          .isEqualTo(numbers);
      origins.add(copy.origin);
    }
    assertThat(origins).containsOnly(0, 2, 4, 6, 8, 10, 12, 14);
  }
}
