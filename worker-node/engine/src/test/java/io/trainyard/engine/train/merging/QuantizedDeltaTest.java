package io.trainyard.engine.train.merging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.trainyard.engine.archive.FloatArray;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantizedDeltaTest {
  private final Random random = new Random(1);

  @ParameterizedTest
  @CsvSource({"2, 0.4", "4, 0.13", "8, 0.01"})
  void theErrorIsASmallFractionOfTheDelta(int bits, double fraction) {
    for (int length : new int[] {640, FloatArray.BLOCK, FloatArray.BLOCK + 1, 10_001}) {
      FloatArray from = gaussian(length, 1);
      FloatArray to = gaussian(length, 1);
      double distance = from.distanceTo(to);

      QuantizedDelta delta = QuantizedDelta.between(from, to, bits);
      delta.addTo(from, 1);

      assertThat(from.distanceTo(to)).isLessThan(fraction * distance);
      assertThat(delta.norm()).isCloseTo(distance, withinPercentage(25));
      assertThat(delta.bytes().length).isLessThan(length * (bits + 1) / 8 + 70);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 8})
  void errorFeedbackConvergesForAnyLengthScaleAndSparsity(int bits) {
    for (int trial = 0; trial < 30; trial++) {
      float[] values =
          gaussian(1 + random.nextInt(200), Math.pow(10, random.nextInt(16) - 10)).toArray();
      int period = 1 + random.nextInt(70);
      for (int i = 0; i < values.length; i++) {
        values[i] *= i % period == 0 ? 1 : 0;
      }
      FloatArray target = FloatArray.of(values);
      FloatArray replica = FloatArray.zeros(values.length);

      for (int message = 0; message < 60; message++) {
        QuantizedDelta.between(replica, target, bits).addTo(replica, 1);
        assertThat(replica.distanceTo(target)).isLessThan(target.norm());
      }

      assertThat(replica.distanceTo(target)).as("trial %s", trial).isLessThan(1e-3 * target.norm());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 8})
  void unchangedValuesAmongChangedOnesStayAlmostExact(int bits) {
    float[] sparse = new float[64];
    sparse[9] = -3;
    FloatArray replica = FloatArray.zeros(64);

    QuantizedDelta.between(replica, FloatArray.of(sparse), bits).addTo(replica, 1);

    assertThat(replica.toArray()[9]).isCloseTo(-3, within(0.05f));
    sparse[9] = replica.toArray()[9];
    assertThat(replica.toArray()).containsExactly(sparse, within(1e-6f));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 8})
  void frozenParametersStayExact(int bits) {
    FloatArray frozen = gaussian(130, 1);
    FloatArray replica = frozen.copy();

    QuantizedDelta.between(replica, frozen, bits).addTo(replica, 1);

    assertThat(replica).isEqualTo(frozen);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 8})
  void aValueThatIsNotFiniteShowsInTheNorm(int bits) {
    for (float bad : new float[] {Float.NaN, Float.POSITIVE_INFINITY, Float.NEGATIVE_INFINITY}) {
      float[] values = gaussian(130, 1).toArray();
      values[random.nextInt(values.length)] = bad;

      assertThat(QuantizedDelta.between(FloatArray.zeros(130), FloatArray.of(values), bits).norm())
          .isNaN();
    }
  }

  @Test
  void aFactorScalesWhatIsAdded() {
    FloatArray sum = FloatArray.of(new float[] {10, 10});

    QuantizedDelta.between(FloatArray.zeros(2), FloatArray.of(new float[] {2, -4}), 8)
        .addTo(sum, -0.5f);

    assertThat(sum.toArray()).containsExactly(new float[] {9, 12}, within(0.02f));
  }

  @Test
  void onlyAWholeDeltaOfTheRightLengthIsComplete() {
    byte[] whole = QuantizedDelta.between(FloatArray.zeros(130), gaussian(130, 1), 4).bytes();

    assertThat(new QuantizedDelta(whole).isCompleteFor(130)).isTrue();
    assertThat(new QuantizedDelta(whole).isCompleteFor(128)).isFalse();
    for (int length = 0; length < whole.length; length++) {
      assertThat(new QuantizedDelta(Arrays.copyOf(whole, length)).isCompleteFor(130)).isFalse();
    }
    for (int bits = Byte.MIN_VALUE; bits <= Byte.MAX_VALUE; bits++) {
      whole[0] = (byte) bits;
      assertThat(new QuantizedDelta(whole).isCompleteFor(130)).isEqualTo(bits == 4);
    }
  }

  private FloatArray gaussian(int length, double scale) {
    float[] values = new float[length];
    for (int i = 0; i < length; i++) {
      values[i] = (float) (scale * random.nextGaussian());
    }
    return FloatArray.of(values);
  }
}
