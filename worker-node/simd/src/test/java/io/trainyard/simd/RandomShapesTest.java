package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIndexOutOfBoundsException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.simd.SimdNetwork.TrainingBuffers;
import io.trainyard.simd.optimizer.Adam;
import io.trainyard.simd.optimizer.OptimizerStep;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * In production, the JVM does not check vector bounds. This one does, for each width in the build.
 */
class RandomShapesTest {
  private static final int NETWORKS = Integer.getInteger("test.networks", 12);
  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void thisJvmChecksBounds() {
    assertThatIndexOutOfBoundsException()
        .isThrownBy(() -> Elementwise.add(new float[1], new float[64], 0, 1));
  }

  @Test
  void denseLayers() {
    for (int i = 0; i < NETWORKS; i++) {
      int inputs = size(1100);
      int units = size(330);
      int last = size(200);
      check(
          List.of(inputs),
          (inputs + 1) * units + (units + 1) * last,
          layers -> {
            layers.addDense(units, true);
            layers.addDense(last, false);
          });
    }
  }

  /** Half of these keep their first weights in the order of a sparse input. */
  @Test
  void denseLayersWithFewOutputs() {
    for (int i = 0; i < NETWORKS; i++) {
      int inputs = size(500);
      int units = SparsePanel.DEPTH + i % 2 * size(70);
      int last = size(DenseLayer.UNIT_STEP);
      check(
          List.of(inputs),
          (inputs + 1) * units + (units + 1) * last,
          layers -> {
            layers.addDense(units, true);
            layers.addDense(last, false);
          });
    }
  }

  @Test
  void theWarmUpKeepsWithinBounds() {
    assertThatNoException().isThrownBy(SimdWarmUp::run);
  }

  @Test
  void layersOfTables() {
    for (int i = 0; i < NETWORKS; i++) {
      int inputs = size(70);
      int copies = size(8);
      int units = size(200);
      check(
          List.of(inputs),
          2 * inputs * copies + (inputs * copies + 1) * units,
          layers -> {
            layers.addRepeat(copies);
            layers.addScale(false);
            layers.addActivation(Activation.TANH);
            layers.addDropout(0.5);
            layers.addDense(units, false);
            layers.addActivation(Activation.SELU);
          });
    }
  }

  @Test
  void layersOfSequences() {
    for (int i = 0; i < NETWORKS; i++) {
      int channels = size(40);
      int filters = size(70);
      int units = size(170);
      check(
          List.of(channels, 2 + size(4)),
          (3 * channels + 1) * filters + 4 * units * (filters + units + 1),
          layers -> {
            layers.addConv1d(filters, 3, 2);
            layers.addLstm(units, false);
            layers.addGlobalMaxPool1d();
          });
      check(
          List.of(channels, size(5)),
          4 * units * (channels + units + 1),
          layers -> layers.addLstm(units, true));
    }
  }

  @Test
  void convolutions() {
    for (int i = 0; i < NETWORKS; i++) {
      int channels = size(12);
      int first = size(170);
      int second = size(70);
      check(
          List.of(channels, 9 + size(9), 9 + size(9)),
          (9 * channels + 1) * first + (9 * first + 1) * second,
          layers -> layers.addFusedConv2dBlocks(List.of(first, second)));
    }
  }

  /** Half of the sizes lie at the edge of a vector or a panel. */
  private int size(int max) {
    int any = random.nextInt(1, max + 1);
    int edge = Matrix.roundUp(any, 4 << random.nextInt(5)) + random.nextInt(-1, 2);
    return random.nextBoolean() && edge <= max ? edge : any;
  }

  private void check(List<Integer> item, int parameters, Consumer<SimdNetworkBuilder> layers) {
    int inputs = item.stream().reduce(1, Math::multiplyExact);
    float[] start = randomFloats(parameters, 1);
    List<float[]> batches =
        List.of(
            randomFloats(size(9) * inputs, 1),
            randomFloats(size(140) * inputs, 0.1),
            randomFloats(size(40) * inputs, 1));
    Training training = new Training(item, layers, start, batches);
    int threads = 1 + size(8);

    assertThat(training.run(threads, false, (row, output) -> output[0] -= 1))
        .as("on several threads, for %s", item)
        .isEqualTo(training.run(1, false, (row, output) -> output[0] -= 1))
        .isNotEqualTo(start)
        .doesNotContain(Float.NaN);
    float[] sampled = training.run(threads, true, RandomShapesTest::everyThird);
    float[] exact = training.run(1, false, RandomShapesTest::everyThird);
    assertThat(
            IntStream.range(0, parameters).mapToDouble(i -> Math.abs(sampled[i] - exact[i])).max())
        .as("without the items that have no error, for %s", item)
        .hasValueCloseTo(0.0, within(1e-5));
  }

  /** Gradients of equal norm all take part in a sample, and are not scaled. */
  private static void everyThird(int item, float[] output) {
    Arrays.fill(output, item % 3 == 1 ? 1 : 0);
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Training(
      List<Integer> item,
      Consumer<SimdNetworkBuilder> layers,
      float[] start,
      List<float[]> batches) {

    float[] run(int threads, boolean samples, SimdNetwork.Loss loss) {
      float[] result = start.clone();
      SimdNetworkBuilder builder = new SimdNetworkBuilder(FloatBuffer.wrap(result), item);
      layers.accept(builder);
      if (samples) {
        builder.useImportanceSampling();
      }
      SimdNetwork network = builder.build(new ReverseOrderThreads(threads));
      // A new thread is used, because the working memory of a larger network would hide a fault.
      CompletableFuture.runAsync(() -> train(network, loss), task -> new Thread(task).start())
          .join();
      return result;
    }

    private void train(SimdNetwork network, SimdNetwork.Loss loss) {
      int parameters = start.length;
      int inputs = item.stream().reduce(1, Math::multiplyExact);
      TrainingBuffers buffers =
          new TrainingBuffers(
              FloatBuffer.allocate(2 * parameters), FloatBuffer.allocate(parameters));
      OptimizerStep step =
          new OptimizerStep(
              new Adam(0.9, 0.999, 1e-8, 1),
              1e-3,
              0,
              0,
              0.1,
              List.of(new OptimizerStep.Group(0, parameters, 1, 0)),
              1);
      for (float[] batch : batches) {
        assertThat(network.predict(batch, batch.length / inputs)).doesNotContain(Float.NaN);
        network.trainStep(batch, batch.length / inputs, 1, loss, step, buffers);
      }
      network.restoreOrder();
    }
  }

  private float[] randomFloats(int length, double density) {
    float[] floats = new float[length];
    for (int i = 0; i < length; i++) {
      floats[i] = random.nextDouble() < density ? random.nextFloat(-0.3f, 0.3f) : 0;
    }
    return floats;
  }
}
