package io.trainyard.engine.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.data.item.Batch;
import io.trainyard.engine.network.TensorShape;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WhiteningFiltersTest {
  private static final int SIZE = 12;
  private final WhiteningFilters filters = new WhiteningFilters(TensorShape.of(3, 2, 2));

  @Test
  void theOutputsAreUncorrelatedAndHaveAVarianceOfOne() {
    Random random = new Random(1);
    Batch patches = new Batch(500, IntStream.range(0, SIZE).toArray());
    while (!patches.isFull()) {
      float brightness = random.nextFloat();
      float[] patch = new float[SIZE];
      IntStream.range(0, SIZE).forEach(i -> patch[i] = brightness + 0.3f * random.nextFloat());
      patches.add(patch);
    }

    float[] parameters = filters.parameters(patches);

    for (int a = 0; a < 2 * SIZE; a++) {
      for (int b = 0; b < 2 * SIZE; b++) {
        double sum = 0;
        for (int item = 0; item < patches.items(); item++) {
          sum += output(parameters, a, patches, item) * output(parameters, b, patches, item);
        }
        assertThat(sum / patches.items())
            .isCloseTo(a == b ? 1 : a / 2 == b / 2 ? -1 : 0, within(0.02));
      }
    }
  }

  @Test
  void picturesOfOneColourGiveFiniteFilters() {
    Batch black = new Batch(1, IntStream.range(0, SIZE).toArray());
    black.add(new float[SIZE]);

    assertThat(filters.parameters(black))
        .doesNotContain(Float.NaN, Float.POSITIVE_INFINITY, Float.NEGATIVE_INFINITY);
  }

  private static double output(float[] parameters, int filter, Batch patches, int item) {
    return parameters[filter]
        + IntStream.range(0, SIZE)
            .mapToDouble(
                i -> parameters[(2 + filter) * SIZE + i] * patches.features()[item * SIZE + i])
            .sum();
  }
}
