package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.engine.archive.FloatArray;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuantizedDeltaTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 63, 64, 65, 4096, 10_001})
  void eachMessageLeavesATenthOfTheDifference(int length) {
    Random random = new Random(length);
    float[] values = new float[length];
    for (int i = 0; i < length; i++) {
      values[i] = (float) random.nextGaussian();
    }
    FloatArray target = FloatArray.of(values);
    FloatArray replica = FloatArray.zeros(length);

    for (int message = 0; message < 3; message++) {
      double before = replica.distanceTo(target);
      QuantizedDelta delta = QuantizedDelta.between(replica, target);
      delta.addTo(replica);

      assertThat(delta.bytes()).hasSizeLessThan(length / 7 * 4 + 40);
      assertThat(delta.norm()).isCloseTo(before, within(0.1 * before));
      assertThat(replica.distanceTo(target)).isLessThanOrEqualTo(0.15 * before);
    }
  }

  @ParameterizedTest
  @ValueSource(floats = {Float.NaN, Float.NEGATIVE_INFINITY})
  void aNumberThatIsNotFiniteShowsInTheNorm(float value) {
    assertThat(
            QuantizedDelta.between(FloatArray.zeros(3), FloatArray.of(new float[] {1, value, 2}))
                .norm())
        .isNotFinite();
  }

  @Test
  void equalAndNearlyEqualParametersDoNotChange() {
    assertThat(
            QuantizedDelta.between(FloatArray.zeros(2), FloatArray.of(new float[] {0, 1e-42f}))
                .norm())
        .isZero();
  }
}
