package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.ThreadMXBean;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.SmallJobs;
import io.trainyard.simd.SimdAvailability;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bytedeco.javacpp.Pointer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the fast path with DL4J's own layers. */
class FastPathTest {
  /** ND4J keeps the shapes of arrays, in a few kilobytes. */
  private static final long SHAPES = 20_000;

  @BeforeEach
  void requireVectors() {
    assertThat(ModuleLayer.boot().findModule("jdk.incubator.vector")).isPresent();
    assumeTrue(SimdAvailability.isAvailable(), "this processor has no fused multiply-add");
  }

  /**
   * The optimizer's state contains the gradient. The largest batch takes three slices. If only one
   * unit differs, the input of its ReLU is 0 within the rounding of this processor's BLAS.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MLP  | 28 | 27 | 1 | 12  | {}
          MLP  | 33 | 34 | 1 | 300 | {"units":[101,1,7],"weightDecay":0.1}
          MLP  | 33 | 34 | 1 | 12  | {"units":[901]}
          MLP  | 1  | 2  | 1 | 300 | {"units":[9],"optimizer":"sgd"}
          MLP  | 1  | 5  | 1 | 300 | {"units":[21,9],"recipe":"tabular","weightDecay":0.1}
          MLP  | 9  | 11 | 1 | 12  | {"units":[100,7],"recipe":"tabular","optimizer":"adamw","weightDecay":0.5}
          MLP  | 20 | 20 | 1 | 12  | {"units":[9],"recipe":"tabular","optimizer":"sgd"}
          CNN  | 28 | 28 | 1 | 12  | {}
          CNN  | 17 | 12 | 3 | 300 | {"filters":[17,33],"units":[9,5]}
          CNN  | 22 | 23 | 2 | 12  | {"filters":[8,1,16],"optimizer":"adamw","weightDecay":0.9}
          CNN  | 4  | 5  | 3 | 12  | {"filters":[7],"optimizer":"sgd","weightDecay":0.1}
          LSTM | 28 | 28 | 1 | 12  | {}
          LSTM | 6  | 7  | 2 | 300 | {"units":[12,1,9],"weightDecay":0.1}
          LSTM | 5  | 9  | 1 | 12  | {"units":[70,33],"optimizer":"sgd"}
          """)
  void trainsAndPredictsLikeDl4j(
      ModelType model, int rows, int columns, int channels, int largest, String options)
      throws IOException {
    Hyperparameters settings = settings(options).with(HyperparameterCatalog.GRADIENT, "exact");
    NetworkLayout layout =
        NetworkLayout.of(model, ItemShape.of(rows, columns, channels), 3, settings);
    Network fast = Network.initialise(layout, settings);
    Network dl4j = Network.withDl4jLayers(layout, settings);
    fast.setClassWeights(new float[] {0.5f, 2, 1});
    dl4j.setClassWeights(new float[] {0.5f, 2, 1});
    assertAlike(fast, dl4j, largest);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LSTM | 1 | 9   | {"units":[5]}
          LSTM | 3 | 150 | {"units":[12,9],"weightDecay":0.1}
          LSTM | 2 | 901 | {"units":[7],"optimizer":"sgd"}
          MLP  | 1 | 9   | {"units":[12,9],"weightDecay":0.1}
          """)
  void trainsOnRecordingsLikeDl4j(ModelType model, int channels, int steps, String options)
      throws IOException {
    Hyperparameters settings = settings(options);
    SeriesPreparation series =
        new SeriesPreparation(
            Collections.nCopies(channels, new Feature("x", 0, 1)),
            steps,
            SeriesSource.of(SeriesSource.Form.TS),
            null);
    ItemShape input = model == ModelType.MLP ? ItemShape.of(50) : ItemShape.of(channels, steps);
    NetworkLayout layout = NetworkLayout.of(model, input, 3, series, settings);
    Network fast = Network.initialise(layout, settings);

    assertThat(fast.parameterCount()).isEqualTo(layout.parameterCount());
    assertAlike(fast, Network.withDl4jLayers(layout, settings), 20);
  }

  /** After its first step, the velocity of SGD is the gradient times the rate. */
  @ParameterizedTest
  @CsvSource({"1, 1, 0.01", "12, 1, 0.12", "13, 1, 1", "5, 2, 0.1", "10, 10, 1"})
  void aTinyBatchCountsAsMuchAsItsItemsOnBothPaths(int items, double parts, float weight)
      throws IOException {
    Hyperparameters settings = settings("{\"optimizer\":\"sgd\",\"units\":[9]}");
    NetworkLayout layout = NetworkLayout.of(ModelType.MLP, ItemShape.of(12), 3, settings);
    Network whole = Network.initialise(layout, settings);
    whole.trainStep(batchOf(items, items, whole));
    float[] expected = whole.copyState().optimizerState().toArray();
    IntStream.range(0, expected.length).forEach(i -> expected[i] *= weight);

    for (Network network :
        List.of(Network.initialise(layout, settings), Network.withDl4jLayers(layout, settings))) {
      network.trainStep(batchOf(items, 100, network), parts);
      assertClose(network.copyState().optimizerState().toArray(), expected, 2e-5f);
    }
  }

  private static Batch batchOf(int items, int capacity, Network network) throws IOException {
    Batch batch = network.newBatch(capacity);
    try (BatchLoader stream = SmallJobs.of(items, network.hyperparameters()).training().inOrder()) {
      stream.next(batch);
    }
    return batch;
  }

  private static void assertAlike(Network fast, Network dl4j, int largest) {
    assertThat(fast.isFast()).isTrue();

    for (int items : new int[] {7, largest, 1, 12}) {
      fast.restore(dl4j.copyState());
      Batch batch = RandomBatches.batch(fast, items, dl4j.iteration());
      assertClose(fast.predict(batch), dl4j.predict(batch), 1e-5f);
      assertThat(fast.trainStep(batch)).isCloseTo(dl4j.trainStep(batch), within(1e-4));
      assertClose(
          fast.copyState().optimizerState().toArray(),
          dl4j.copyState().optimizerState().toArray(),
          2e-5f);
      // Adam divides by the size of a gradient, which magnifies the rounding of a few tiny ones.
      assertThat(meanDistance(fast.parameters(), dl4j.parameters())).isLessThan(2e-7);
      assertThat(fast.iteration()).isEqualTo(dl4j.iteration());
    }
  }

  /** The first step moves the parameters of a small network to the heap. */
  @ParameterizedTest
  @EnumSource
  void predictsWithTheStepsSinceAnEarlierPrediction(ModelType model) {
    Network network = RandomBatches.network(model);
    Batch batch = RandomBatches.batch(network, 5, 1);
    float[] before = network.predict(batch);

    network.trainStep(batch);

    Network copy = RandomBatches.network(model);
    copy.restoreParameters(network.copyParameters());
    assertThat(network.predict(batch)).isNotEqualTo(before).isEqualTo(copy.predict(batch));
  }

  @Test
  void scoresABatchLikeDl4j() {
    Network fast = RandomBatches.network(ModelType.MLP);
    Network dl4j = Network.withDl4jLayers(fast.layout(), fast.hyperparameters());
    Batch batch = RandomBatches.batch(fast, 100, 1);

    fast.trainStep(batch);
    dl4j.trainStep(batch);

    assertThat(fast.trainingScore()).isNotNull().isEqualTo(dl4j.trainingScore());
  }

  @ParameterizedTest
  @EnumSource
  void keepsNothingFromEarlierBatchesEvenIfTheyDiverged(ModelType model) throws IOException {
    Hyperparameters settings = settings("{\"dropout\":0.3,\"units\":[21,5]}");
    NetworkLayout layout = NetworkLayout.of(model, ItemShape.of(11, 12), 3, settings);
    Network used = Network.initialise(layout, settings);
    Network fresh = Network.initialise(layout, settings);
    float[] broken = used.parameters();
    broken[40] = Float.NaN;
    used.restoreParameters(FloatArray.of(broken));
    assertThat(used.trainStep(RandomBatches.batch(used, 40, 1))).isNaN();
    used.trainStep(RandomBatches.batch(used, 40, 2));
    used.restore(fresh.copyState());
    Batch batch = RandomBatches.batch(used, 5, 3);

    used.trainStep(batch);
    fresh.trainStep(batch);

    assertThat(ParameterHash.of(used)).isEqualTo(ParameterHash.of(fresh));
  }

  /** Vectors that the compiler leaves in the heap take many megabytes, and halve the speed. */
  @ParameterizedTest
  @EnumSource
  void keepsItsVectorsInRegistersOnceItIsCompiled(ModelType model) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    Network network = RandomBatches.network(model);
    Batch batch = RandomBatches.batch(network, 128, 1);
    long allocated = Long.MAX_VALUE;

    for (int step = 0; step < 300 && allocated > 2_000_000; step++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      network.trainStep(batch);
      allocated = threads.getCurrentThreadAllocatedBytes() - before;
    }

    assertThat(allocated).isLessThanOrEqualTo(2_000_000);
  }

  @Test
  void leavesLayersThatWouldFillTheHeapToDl4j() throws IOException {
    Hyperparameters settings = settings("{}");
    NetworkLayout layout = NetworkLayout.of(ModelType.LSTM, ItemShape.of(20_000, 1), 3, settings);

    assertThat(Network.initialise(layout, settings).isFast()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void releaseFreesTheNativeMemory(ModelType model) {
    long before = Pointer.totalBytes();
    Network network = RandomBatches.network(model);
    network.trainStep(RandomBatches.batch(network, 5, 1));

    network.release();

    assertThat(Pointer.totalBytes()).isLessThan(before + SHAPES);
  }

  static void assertClose(float[] ours, float[] theirs, float within) {
    assertThat(ours).hasSameSizeAs(theirs);
    for (int i = 0; i < ours.length; i++) {
      if (!(Math.abs(ours[i] - theirs[i]) <= within)) {
        fail("number %d is %s, but DL4J computes %s", i, ours[i], theirs[i]);
      }
    }
  }

  private static double meanDistance(float[] ours, float[] theirs) {
    double sum = 0;
    for (int i = 0; i < ours.length; i++) {
      sum += Math.abs(ours[i] - theirs[i]);
    }
    return sum / ours.length;
  }

  static Hyperparameters settings(String options) throws IOException {
    @SuppressWarnings("unchecked")
    Map<String, Object> chosen = Json.read(options.getBytes(StandardCharsets.UTF_8), Map.class);
    return new Hyperparameters(1, 16, 0.001, 3, chosen);
  }
}
