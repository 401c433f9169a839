package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.simd.SimdNetwork.TrainingBuffers;
import io.trainyard.simd.optimizer.Adam;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.optimizer.UpdateRule;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The engine's tests compare these networks with DL4J's. */
class SimdNetworkTest {
  private static final UpdateRule ADAM = new Adam(0.9, 0.999, 1e-8, 1);

  private final SplittableRandom random = new SplittableRandom(1);

  /** A helper must give the same bits as the owner, on any processor and before it is compiled. */
  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void convolutionsGiveTheSameBitsEverywhere(int threads) {
    FloatBuffer parameters = FloatBuffer.wrap(randomFloats(588 + 7600 + 81 * 37 + 38 * 3));
    SimdNetworkBuilder builder = new SimdNetworkBuilder(parameters, List.of(3, 14, 13));
    builder.addFusedConv2dBlocks(List.of(21, 40));
    builder.addDense(37, true);
    builder.addDropout(0.7);
    builder.addDense(3, false);

    assertThat(
            hashAfterTraining(
                builder.build(new ReverseOrderThreads(threads)), parameters, 3 * 14 * 13))
        .isEqualTo(245313452);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void lstmsGiveTheSameBitsEverywhere(int threads) {
    FloatBuffer parameters = FloatBuffer.wrap(randomFloats(4 * 57 * 63 + 4 * 9 * 67 + 30));
    SimdNetworkBuilder builder = new SimdNetworkBuilder(parameters, List.of(5, 4));
    builder.addLstm(57, false);
    builder.addLstm(9, true);
    builder.addDense(3, false);

    assertThat(hashAfterTraining(builder.build(new ReverseOrderThreads(threads)), parameters, 20))
        .isEqualTo(-351814428);
  }

  @Test
  void dropoutKeepsItsFractionAndItsMeanAndMasksTheGradientAlike() {
    DropoutLayer layer = new DropoutLayer(10_000, 0.8, 1);
    Layer.Pass pass = Layer.Pass.ofFirstStep(0, 2, true, 5, Splitter.NONE);

    Matrix output = layer.forward(ones(), pass);
    Matrix gradInput = layer.backward(ones(), pass, (parameter, piece, from, length, decays) -> {});

    float[] first = Arrays.copyOf(output.row(0), 10_000);
    double sum = 0;
    for (float value : first) {
      sum += value;
    }
    assertThat(first).containsOnly(0, 1.25f);
    assertThat(sum).isCloseTo(10_000, within(200.0));
    assertThat(gradInput.row(0)).startsWith(first);
    assertThat(Arrays.copyOf(output.row(1), 10_000)).isNotEqualTo(first);
    assertThat(layer.forward(ones(), Layer.Pass.ofFirstStep(0, 2, false, 5, Splitter.NONE)).row(0))
        .containsOnly(1);
  }

  /** Without a gradient, the moments would shrink to subnormal numbers and stay there. */
  @Test
  void momentsWithoutGradientBecomeZero() {
    FloatBuffer parameter = FloatBuffer.wrap(new float[] {1});
    FloatBuffer moments = FloatBuffer.wrap(new float[] {1, 1e-31f});

    for (int i = 0; i < 3_000; i++) {
      new ParameterUpdate(
              parameter, moments, new OptimizerStep(ADAM, 1e-3, i, 0, 0, oneGroup(1), 1), 1)
          .accept(0, new float[1], 0, 1, true);
    }

    assertThat(moments.array()).containsOnly(0);
  }

  @Test
  void adamEstimatesTheSecondMomentOfTheWholeBatchFromAShard() {
    FloatBuffer moments = FloatBuffer.allocate(2);
    UpdateRule quarter = new Adam(0.9, 0.999, 1e-8, 4);

    for (int i = 0; i < 6_000; i++) {
      // The gradient is 1. Its noise is 1 for the whole batch, and so 2 for a quarter of it.
      float[] gradient = {(float) (1 + 2 * random.nextGaussian())};
      new ParameterUpdate(
              FloatBuffer.allocate(1),
              moments,
              new OptimizerStep(quarter, 1e-3, i, 0, 0, oneGroup(1), 1),
              1)
          .accept(0, gradient, 0, 1, true);
    }

    assertThat(moments.get(1)).isCloseTo(2, within(0.4f));
  }

  private int hashAfterTraining(SimdNetwork network, FloatBuffer parameters, int inputs) {
    int count = parameters.limit();
    TrainingBuffers buffers =
        new TrainingBuffers(FloatBuffer.allocate(2 * count), FloatBuffer.allocate(count));
    for (int i = 0; i < 150; i++) {
      // The larger batches take two micro-batches.
      int items = i % 50 == 0 ? 131 : 7;
      network.trainStep(
          randomFloats(items * inputs),
          items,
          i,
          (item, output) -> output[item % 3] -= 1,
          new OptimizerStep(ADAM, 1e-3, i, 0.01, 0.01, oneGroup(parameters.limit()), 1),
          buffers);
    }
    assertThat(network.predict(randomFloats(inputs), 1)).doesNotContain(Float.NaN, 0);
    return Arrays.hashCode(parameters.array());
  }

  private float[] randomFloats(int length) {
    float[] floats = new float[length];
    for (int i = 0; i < length; i++) {
      floats[i] = (float) random.nextDouble(-0.3, 0.3);
    }
    return floats;
  }

  private static Matrix ones() {
    Matrix ones = new Matrix().reserve(2, 10_000);
    Arrays.stream(ones.rows()).forEach(row -> Arrays.fill(row, 1));
    return ones;
  }

  private static List<OptimizerStep.Group> oneGroup(int parameters) {
    return List.of(new OptimizerStep.Group(0, parameters, 1, 0));
  }
}
