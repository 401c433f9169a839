package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.simd.optimizer.Adam;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.optimizer.OptimizerStep.Group;
import io.trainyard.simd.optimizer.Sgd;
import io.trainyard.simd.optimizer.UpdateRule;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ParameterUpdateTest {
  private static final int COUNT = 6_000;
  private static final List<Group> GROUPS =
      List.of(new Group(0, 2_501, 1, 0), new Group(2_501, COUNT, 3, 0));

  private final SplittableRandom random = new SplittableRandom(1);

  static List<UpdateRule> rules() {
    return List.of(new Adam(0.9, 0.999, 1e-8, 2), new Sgd(0.9));
  }

  /** Pieces end anywhere within a vector, and must leave their neighbours alone. */
  @ParameterizedTest
  @MethodSource("rules")
  void changesNumbersInTheHeapLikeThoseInNativeMemory(UpdateRule rule) {
    FloatBuffer values = randomFloats(COUNT);
    FloatBuffer state = randomFloats(2 * COUNT);
    FloatBuffer nativeValues = nativeCopy(values);
    FloatBuffer nativeState = nativeCopy(state);
    for (int i = 0; i < 40; i++) {
      OptimizerStep step = new OptimizerStep(rule, 0.01, i, 0.01, 0.1, GROUPS, 1);
      int first = GROUPS.get(i % 2).first() + random.nextInt(100);
      int length = random.nextInt(1, i % 3 == 0 ? 2_400 : 40);
      float[] gradient = randomFloats(length + 3).array();
      float last = values.get(first + length - 1);
      float next = values.get(first + length);

      new ParameterUpdate(values, state, step, 7).accept(first, gradient, 3, length, i < 30);
      new ParameterUpdate(nativeValues, nativeState, step, 7)
          .accept(first, gradient, 3, length, i < 30);

      assertThat(values.get(first + length - 1)).isNotEqualTo(last);
      assertThat(values.get(first + length)).isEqualTo(next);
      assertThat(values.mismatch(nativeValues)).isEqualTo(-1);
      assertThat(state.mismatch(nativeState)).isEqualTo(-1);
    }
  }

  /** The correction of the bias makes up for the moments, which start at zero. */
  @Test
  void theFirstStepOfAdamIsAsLongAsTheLearningRate() {
    FloatBuffer values = FloatBuffer.allocate(COUNT);
    UpdateRule adam = new Adam(0.9, 0.999, 1e-8, 1);
    OptimizerStep step = new OptimizerStep(adam, 0.01, 0, 0, 0, GROUPS, 1);

    new ParameterUpdate(values, FloatBuffer.allocate(2 * COUNT), step, 1)
        .accept(0, new float[] {3, -0.5f}, 0, 2, true);

    assertThat(new float[] {values.get(0), values.get(1)})
        .containsExactly(new float[] {-0.01f, 0.01f}, within(1e-6f));
  }

  private FloatBuffer randomFloats(int length) {
    FloatBuffer floats = FloatBuffer.allocate(length);
    for (int i = 0; i < length; i++) {
      floats.put(i, random.nextFloat());
    }
    return floats;
  }

  private static FloatBuffer nativeCopy(FloatBuffer floats) {
    return ByteBuffer.allocateDirect(floats.limit() * Float.BYTES)
        .order(ByteOrder.nativeOrder())
        .asFloatBuffer()
        .put(0, floats.array());
  }
}
