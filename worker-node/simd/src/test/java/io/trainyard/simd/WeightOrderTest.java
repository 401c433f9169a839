package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.simd.SimdNetwork.TrainingBuffers;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.optimizer.UpdateRule;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WeightOrderTest {
  private static final int INPUTS = 150;
  private static final int WEIGHTS = INPUTS * 128;
  private static final int COUNT = WEIGHTS + 128 + 129 * 3;
  private static final List<OptimizerStep.Group> GROUPS =
      List.of(
          new OptimizerStep.Group(0, WEIGHTS, 1, 0), new OptimizerStep.Group(WEIGHTS, COUNT, 2, 0));

  private final SplittableRandom random = new SplittableRandom(1);

  /** Parameters outside the heap never change their order, so they are the reference. */
  @ParameterizedTest
  @MethodSource("io.trainyard.simd.ParameterUpdateTest#rules")
  void reorderedWeightsTrainAndPredictTheSameBits(UpdateRule rule) {
    float[] start = randomFloats(COUNT, 1);
    Trainer reordered = new Trainer(FloatBuffer::allocate, start);
    Trainer plain =
        new Trainer(count -> ByteBuffer.allocateDirect(4 * count).asFloatBuffer(), start);
    int[] items = {7, 128, 20, 20, 9, 130, 1};
    double[] densities = {0.1, 0.1, 0.4, 1, 0.05, 0.1, 0.1};
    List<Boolean> differed = new ArrayList<>();

    for (int i = 0; i < items.length; i++) {
      float[] batch = randomFloats(items[i] * INPUTS, densities[i]);
      OptimizerStep step = new OptimizerStep(rule, 0.001, i, 0.01, 0.1, GROUPS, 1);
      assertThat(reordered.trainAndPredict(batch, step))
          .isEqualTo(plain.trainAndPredict(batch, step));
      differed.add(reordered.values.mismatch(plain.values) >= 0);
    }
    float[] dense = randomFloats(INPUTS, 1);
    assertThat(reordered.network.predict(dense, 1)).isEqualTo(plain.network.predict(dense, 1));
    reordered.network.predict(new float[INPUTS], 1);
    reordered.network.restoreOrder();

    assertThat(differed).containsExactly(true, true, true, false, true, false, true);
    assertThat(reordered.values.mismatch(plain.values)).isEqualTo(-1);
    assertThat(reordered.buffers.optimizerState().mismatch(plain.buffers.optimizerState()))
        .isEqualTo(-1);
  }

  private float[] randomFloats(int count, double density) {
    float[] floats = new float[count];
    for (int i = 0; i < count; i++) {
      floats[i] = random.nextDouble() < density ? random.nextFloat(-0.3f, 0.3f) : 0;
    }
    return floats;
  }

  private static final class Trainer {
    final FloatBuffer values;
    final TrainingBuffers buffers;
    final SimdNetwork network;

    Trainer(IntFunction<FloatBuffer> allocate, float[] start) {
      values = allocate.apply(COUNT).put(0, start);
      buffers = new TrainingBuffers(allocate.apply(2 * COUNT), allocate.apply(COUNT));
      SimdNetworkBuilder builder = new SimdNetworkBuilder(values, List.of(INPUTS));
      builder.addDense(128, true);
      builder.addDense(3, false);
      network = builder.build(new ReverseOrderThreads(3));
    }

    float[] trainAndPredict(float[] batch, OptimizerStep step) {
      int items = batch.length / INPUTS;
      network.trainStep(batch, items, 0, (item, output) -> output[item % 3] -= 1, step, buffers);
      return network.predict(batch, items);
    }
  }
}
