package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.simd.SimdNetwork.TrainingBuffers;
import io.trainyard.simd.optimizer.Adam;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.optimizer.ParameterTensor;
import io.trainyard.simd.optimizer.WholeGradientUpdate;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Like {@link RandomShapesTest}, for the layers on feature maps, gradient clipping and Muon. */
class RandomNetworksTest {
  private static final int NETWORKS = Integer.getInteger("test.networks", 12);
  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void smallPicturesInSeveralMicroBatches() {
    for (int i = 0; i < NETWORKS; i++) {
      check(List.of(upTo(18), upTo(9), upTo(9)), 20, i % 4 == 0 ? 140 : 40);
    }
  }

  @Test
  void picturesOfSeveralChunks() {
    for (int i = 0; i < NETWORKS / 4; i++) {
      check(List.of(upTo(17), 32 + upTo(9), 32 + upTo(9)), 17, 5);
    }
  }

  /** A row of more than 256 pixels is too wide for Winograd's algorithm. */
  @Test
  void widePictures() {
    for (int i = 0; i < NETWORKS / 4; i++) {
      check(List.of(7 + upTo(3), upTo(6), 250 + upTo(12)), 12, 4);
    }
  }

  /** Their gradients are too large for each thread to have its own. */
  @Test
  void manyFilters() {
    for (int i = 0; i < NETWORKS / 4; i++) {
      check(List.of(80 + upTo(50), 2 + upTo(4), 2 + upTo(4)), 130, 18);
    }
  }

  private void check(List<Integer> item, int maxFilters, int batchSize) {
    RandomNetwork layers = new RandomNetwork(random, item, maxFilters);
    int inputs = item.stream().reduce(1, Math::multiplyExact);
    Training training =
        new Training(
            layers,
            random.nextBoolean() ? 0 : 0.01,
            initialParameters(layers),
            List.of(randomFloats(upTo(3) * inputs), randomFloats(batchSize * inputs)),
            inputs);

    float[] alone = onNewThread(() -> training.run(new ReverseOrderThreads(1)));
    float[] shared = onNewThread(() -> training.run(new TwoThreads(1 + upTo(8))));

    assertThat(Arrays.mismatch(shared, alone)).as("the first difference, %s", layers).isEqualTo(-1);
    assertThat(IntStream.range(0, alone.length).filter(i -> !Float.isFinite(alone[i])))
        .as("values that are not finite, %s", layers)
        .isEmpty();
    assertThat(Arrays.mismatch(alone, training.start))
        .as("the first parameter that has changed, %s", layers)
        .isLessThan(layers.parameterCount);
  }

  /** A new thread is used, because the working memory of a larger network would hide a fault. */
  private static <T> T onNewThread(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> new Thread(task).start()).join();
  }

  /** Gives every second piece to a thread that has no working memory yet, the last piece first. */
  private record TwoThreads(int free) implements Threads {
    @Override
    public void forEach(int pieces, IntConsumer piece) {
      var other =
          pieces > 1
              ? CompletableFuture.runAsync(
                  () -> everySecond(pieces - 2, piece), task -> new Thread(task).start())
              : CompletableFuture.<Void>completedFuture(null);
      everySecond(pieces - 1, piece);
      other.join();
    }

    private static void everySecond(int last, IntConsumer piece) {
      IntStream.iterate(last, i -> i >= 0, i -> i - 2).forEach(piece);
    }
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Training(
      RandomNetwork layers, double maxNorm, float[] start, List<float[]> batches, int inputs) {

    /** Returns the trained parameters, followed by their answers for the first batch. */
    float[] run(Threads threads) {
      int count = start.length;
      float[] parameters = start.clone();
      SimdNetworkBuilder builder =
          new SimdNetworkBuilder(FloatBuffer.wrap(parameters), layers.item);
      layers.addTo(builder);
      builder.updateWith(new WholeGradientUpdate.Settings(layers.tensors, maxNorm));
      SimdNetwork network = builder.build(threads);
      var buffers =
          new TrainingBuffers(FloatBuffer.allocate(2 * count), FloatBuffer.allocate(count));
      var groups = List.of(new OptimizerStep.Group(0, count, 1, 0));
      var step = new OptimizerStep(new Adam(0.9, 0.999, 1e-8, 1), 1e-3, 0, 0, 0.1, groups, 1);
      for (float[] batch : batches) {
        network.trainStep(
            batch, batch.length / inputs, 1, (row, out) -> out[0] -= 1, step, buffers);
      }
      network.restoreOrder();
      float[] answers = network.predict(batches.get(0), batches.get(0).length / inputs);
      return FloatBuffer.allocate(count + answers.length).put(parameters).put(answers).array();
    }
  }

  /** What is not trained is positive, as a running variance must be. */
  private float[] initialParameters(RandomNetwork layers) {
    float[] parameters = new float[layers.parameterCount];
    Arrays.fill(parameters, 0.5f);
    for (ParameterTensor tensor : layers.tensors) {
      System.arraycopy(randomFloats(tensor.size()), 0, parameters, tensor.first(), tensor.size());
    }
    return parameters;
  }

  private float[] randomFloats(int length) {
    float[] floats = new float[length];
    for (int i = 0; i < length; i++) {
      floats[i] = random.nextFloat(-0.3f, 0.3f);
    }
    return floats;
  }

  private int upTo(int max) {
    return random.nextInt(1, max + 1);
  }
}
