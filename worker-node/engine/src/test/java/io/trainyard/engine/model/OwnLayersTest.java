package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.architecture.NetworkArchitecture;
import io.trainyard.engine.network.NamedParameter;
import io.trainyard.engine.targets.ClassificationTarget;
import io.trainyard.simd.SimdAvailability;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.deeplearning4j.nn.graph.ComputationGraph;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.nd4j.linalg.factory.Nd4j;

/** Compares the fast path with DL4J on networks of own layers. */
class OwnLayersTest {
  private static final ItemShape PHOTO = ItemShape.of(20, 18, 3);

  @BeforeEach
  void requireVectors() {
    assumeTrue(SimdAvailability.isAvailable(), "this processor has no fused multiply-add");
  }

  static Stream<RandomNetwork> networks() {
    return Stream.concat(
        LongStream.range(0, Long.getLong("networks", 24)).mapToObj(RandomNetwork::of),
        Stream.of(
            new RandomNetwork(ModelType.CNN, PHOTO, "lenet-5"),
            new RandomNetwork(ModelType.CNN, ItemShape.of(8, 8, 3), "resnet-8"),
            new RandomNetwork(ModelType.CNN, ItemShape.of(9, 9, 3), "convnet-small"),
            new RandomNetwork(
                ModelType.CNN, ItemShape.of(38, 37, 1), "conv 9, conv 8, tanh, avgpool 4"),
            new RandomNetwork(
                ModelType.CNN, ItemShape.of(6, 5, 1), "conv 100, tanh, conv 90, globalavgpool"),
            // Pooled convolutions: several bands of windows, groups of items, overlapping windows.
            new RandomNetwork(
                ModelType.CNN,
                ItemShape.of(19, 21, 1),
                "conv 17, tanh, conv 5, maxpool 2, relu, conv 3, maxpool 3"),
            new RandomNetwork(
                ModelType.CNN,
                ItemShape.of(14, 11, 1),
                "conv 8, tanh, conv 18 stride 2 padding 0, maxpool 3 stride 2")));
  }

  /**
   * After a first step, the velocity of SGD is the gradient times the rate. 40 items are two groups
   * for batch norm.
   */
  @ParameterizedTest
  @MethodSource("networks")
  void hasTheAnswersAndGradientsOfDl4j(RandomNetwork network) {
    Hyperparameters settings = network.settings(Map.of("optimizer", "sgd", "weightDecay", 0.01));
    compareSteps(network.layout(settings), settings, 40);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CNN  | whiten, relu, conv 17, maxpool, batchnorm, tanh, conv 8, globalavgpool | muon  | 0
          CNN  | conv 40, tanh, residual(conv 9 stride 2, batchnorm), globalavgpool     | muon  | 0.05
          CNN  | conv 9 padding 0, relu, maxpool 2, dense 7                             | muon  | 0
          MLP  | dense 64, tanh, dense 100, tanh                                        | muon  | 0.05
          LSTM | lstm 9, dense 5                                                        | sgd   | 0.05
          """)
  void clipsAndOrthogonalizesLikeTheReference(
      ModelType model, String layers, String optimizer, double clipNorm) {
    RandomNetwork network = new RandomNetwork(model, ItemShape.of(8, 7, 3), layers);
    Hyperparameters settings =
        network.settings(
            Map.of(
                "optimizer",
                optimizer,
                "clipNorm",
                clipNorm,
                "adamwFactor",
                3,
                "weightDecay",
                0.1,
                "labelSmoothing",
                0.1));
    compareSteps(network.layout(settings), settings, 40, 9);
  }

  /** The front layers of tables and of recordings stay before the own layers. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tabular   | MLP  | 7    | residual(batchnorm, dense 9, gelu), relu, residual(dense 9)
          tabular   | MLP  | 7    | gelu, batchnorm, dense 5
          tabular   | MLP  | 300  | residual(dense 9, relu, dense 300)
          recording | MLP  | 40   | residual(dense 9, batchnorm), selu
          recording | LSTM | 2x90 | globalmaxpool, residual(dense 9, batchnorm)
          recording | LSTM | 2x90 | relu, tanh, lstm 9, dense 5
          """)
  void followsTheFrontLayersOfARecipe(String recipe, ModelType model, String shape, String layers) {
    ItemShape item = new ItemShape(Stream.of(shape.split("x", -1)).map(Integer::valueOf).toList());
    boolean tabular = recipe.equals("tabular");
    Hyperparameters settings =
        new RandomNetwork(model, item, layers)
            .settings(
                tabular
                    ? Map.of("optimizer", "sgd", "recipe", recipe)
                    : Map.of("optimizer", "sgd"));
    NetworkArchitecture architecture =
        tabular
            ? NetworkArchitecture.of(model, settings)
            : NetworkArchitecture.forRecordings(model, settings).orElseThrow();

    compareSteps(
        NetworkLayout.of(model, item, new ClassificationTarget(3, 0), architecture), settings, 40);
  }

  @Test
  void clippingLimitsTheNormOfAStep() {
    RandomNetwork own = new RandomNetwork(ModelType.MLP, PHOTO, "dense 9, tanh");
    Hyperparameters settings = own.settings(Map.of("optimizer", "sgd", "clipNorm", 0.01));
    Network network = Network.initialise(own.layout(settings), settings);

    network.trainStep(RandomBatches.batch(network, 9, 1));

    float[] velocity = network.copyState().optimizerState().toArray();
    assertThat(distance(velocity, new float[velocity.length], 0, velocity.length))
        .isCloseTo(0.01 * settings.learningRate(), within(1e-8));
  }

  /** DL4J's own order of the vertices would differ, and with it that of the parameters. */
  @Test
  void plainDl4jOpensAResidualNetworkAndItsClones() {
    RandomNetwork own =
        new RandomNetwork(ModelType.CNN, ItemShape.of(8, 8, 3), "resnet-8, dropout 0.5");
    Hyperparameters settings = own.settings(Map.of());
    Network network = Network.initialise(own.layout(settings), settings);
    Batch batch = RandomBatches.batch(network, 5, 1);
    network.trainStep(batch);

    ComputationGraph opened =
        new ComputationGraph(
            org.deeplearning4j.nn.conf.ComputationGraphConfiguration.fromJson(
                network.dl4jConfigurationJson()));
    opened.init();
    ComputationGraph clone = opened.clone();
    clone.setParams(Nd4j.createFromArray(network.parameters()).reshape(1, -1));

    float[] answers =
        clone
            .outputSingle(Nd4j.createFromArray(batch.features()).reshape(5, 3, 8, 8))
            .dup('c')
            .data()
            .asFloat();
    FastPathTest.assertClose(network.predict(batch), answers, 1e-4f);
  }

  @ParameterizedTest
  @CsvSource({
    "resnet-8, 32",
    "resnet-8, 128",
    "convnet-large, 200",
    "'conv 256, conv 256, conv 256, conv 512, conv 512, globalavgpool', 32"
  })
  void takesNoMoreHeapThanItsLimit(String layers, int side) {
    RandomNetwork own = new RandomNetwork(ModelType.CNN, ItemShape.of(side, side, 3), layers);
    Hyperparameters settings = own.settings(Map.of());

    assertThat(Network.initialise(own.layout(settings), settings).heapBytes().orElseThrow())
        .isLessThan(320L << 20);
  }

  private static void compareSteps(
      NetworkLayout layout, Hyperparameters settings, int... batchSizes) {
    Network fast = Network.initialise(layout, settings);
    Network dl4j = Network.withDl4jLayers(layout, settings);
    assertThat(fast.isFast()).isTrue();
    assertThat(dl4j.parameterCount()).isEqualTo(layout.parameterCount());
    dl4j.initFromData(RandomBatches.batch(dl4j, 20, 99));
    for (int items : batchSizes) {
      fast.restore(dl4j.copyState());
      float[] before = dl4j.parameters();
      Batch batch = RandomBatches.batch(fast, items, dl4j.iteration());

      assertThat(fast.trainStep(batch)).isCloseTo(dl4j.trainStep(batch), within(1e-4));

      assertSameChanges(layout, before, fast.parameters(), dl4j.parameters());
      fast.restore(dl4j.copyState());
      FastPathTest.assertClose(fast.predict(batch), dl4j.predict(batch), 1e-4f);
    }
    assertThat(dl4j.liveState().optimizerState().length())
        .isEqualTo(
            layout.description().trainedParameterCount()
                * Optimizer.of(settings, layout.model()).momentCount());
    fast.release();
    dl4j.release();
  }

  /** Rounding can flip a single ReLU or maximum, so this compares whole tensors. */
  private static void assertSameChanges(
      NetworkLayout layout, float[] before, float[] ours, float[] theirs) {
    for (NamedParameter tensor : layout.description().tensors()) {
      int from = (int) tensor.offset();
      int to = from + (int) tensor.size();
      double change = distance(before, theirs, from, to);
      assertThat(distance(ours, theirs, from, to))
          .as(tensor.name())
          .isLessThan(0.01 * change + (tensor.isTrained() ? 2e-7 : 1e-4) * Math.sqrt(to - from));
    }
  }

  private static double distance(float[] a, float[] b, int from, int to) {
    return Math.sqrt(IntStream.range(from, to).mapToDouble(i -> Math.pow(a[i] - b[i], 2)).sum());
  }
}
