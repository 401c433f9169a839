package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.Histogram;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.architecture.NetworkArchitecture;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.network.NamedParameter;
import io.trainyard.engine.network.NetworkDescription;
import io.trainyard.engine.probe.LayerObserver;
import io.trainyard.engine.probe.LayerProbe;
import io.trainyard.engine.probe.ProbeSize;
import io.trainyard.engine.targets.ClassificationTarget;
import io.trainyard.engine.vectors.SharedThreads;
import java.nio.FloatBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LayerProbeTest {
  private static final ItemShape PICTURE = ItemShape.of(10, 10, 3);

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3, 4, 5, 9, 10})
  void theFastPathMeasuresWhatDl4jMeasures(long seed) {
    RandomNetwork random = RandomNetwork.of(seed);
    Hyperparameters settings = random.settings(Map.of());
    Network fast = Network.initialise(random.layout(settings), settings);
    Network slow = Network.withDl4jLayers(random.layout(settings), settings);

    List<LayerStatistics> expected = measure(slow, 32);
    List<LayerStatistics> actual = measure(fast, 32);

    assertThat(actual)
        .extracting(LayerStatistics::layer)
        .containsExactlyElementsOf(
            fast.layout().rows(settings).views().stream().map(LayerView::name).toList());
    assertThat(actual).allMatch(layer -> layer.activationDeviation() != null);
    assertThat(actual.getLast().gradient()).isPositive();
    assertClose(actual, expected, "updateRatio");
    assertSameOutputs(fast, slow);
  }

  @ParameterizedTest
  @CsvSource({"tabular, MLP", "recording, MLP", "recording, LSTM"})
  void theFrontLayersOfARecipeAreMeasuredAsByDl4j(String recipe, ModelType model) {
    boolean tabular = recipe.equals("tabular");
    Hyperparameters settings =
        new Hyperparameters(
            1,
            32,
            0.01,
            3,
            tabular ? Map.of("recipe", recipe, "units", List.of(9)) : Map.of("units", List.of(9)));
    NetworkLayout layout =
        NetworkLayout.of(
            model,
            model == ModelType.LSTM ? ItemShape.of(2, 90) : ItemShape.of(7),
            new ClassificationTarget(3, 0),
            tabular
                ? NetworkArchitecture.of(model, settings)
                : NetworkArchitecture.forRecordings(model, settings).orElseThrow());

    List<LayerStatistics> actual = measure(Network.initialise(layout, settings), 32);

    // The fast path always fuses a convolution over time with its ReLU.
    assertClose(
        actual,
        measure(Network.withDl4jLayers(layout, settings), 32),
        model == ModelType.LSTM ? "updateRatio|activation.*" : "updateRatio");
    assertThat(actual)
        .anyMatch(layer -> layer.deadShare() != null)
        .noneMatch(layer -> layer.layer().equals("scale1") && layer.gradient() != null);
  }

  private static void assertClose(
      List<LayerStatistics> actual, List<LayerStatistics> expected, String ignored) {
    assertThat(actual)
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(ignored)
        .withEqualsForType(
            (a, b) ->
                (a == null || b == null)
                    ? Objects.equals(a, b)
                    : Math.abs(a - b) <= 1e-5 + 0.011 * Math.abs(b),
            Double.class)
        .isEqualTo(expected);
  }

  private static void assertSameOutputs(Network fast, Network slow) {
    slow.restoreParameters(fast.copyParameters());
    Map<String, float[]> actual = outputs(fast);
    Map<String, float[]> expected = outputs(slow);
    assertThat(actual.keySet()).isEqualTo(expected.keySet());
    actual.forEach((name, values) ->
        assertThat(values).as(name).containsExactly(expected.get(name), within(1e-3f)));
  }

  @Test
  void theOutputsOfTheLastLayerAreTheLogitsOfThePrediction() {
    Network network = RandomBatches.network(ModelType.CNN);

    float[] logits = Objects.requireNonNull(outputs(network).get("output"));

    network.layout().target().activate(logits, 0);
    assertThat(logits)
        .containsExactly(network.predict(RandomBatches.batch(network, 1, 5)), within(1e-5f));
  }

  @Test
  void aStepOfSgdChangesTheWeightsByTheRateTimesTheGradient() {
    Hyperparameters settings =
        settings("dense 8, tanh", Map.of("optimizer", "sgd", "weightDecay", 0.0));
    Network network =
        Network.initialise(NetworkLayout.of(ModelType.MLP, PICTURE, 3, settings), settings);
    double weightSize = network.copyParameters().slice(0, 8 * 300).norm() / Math.sqrt(8 * 300);

    LayerStatistics dense = measure(network, 32).get(0);

    // Nesterov's momentum of 0.9 adds its share already to the first step.
    double expected = 1.9 * 0.01 * Objects.requireNonNull(dense.gradient()) / weightSize;
    assertThat(dense.updateRatio()).isCloseTo(expected, within(expected / 50));
    Histogram weights = Objects.requireNonNull(dense.weights());
    assertThat(weights.perMille().stream().mapToInt(Integer::intValue).sum()).isBetween(1000, 1020);
    assertThat(weights.max()).isBetween(2.5 * weightSize, 5 * weightSize);
  }

  @ParameterizedTest
  @CsvSource({
    "dense 8, relu, 10, -100",
    "dense 8, sigmoid, 10, 100",
    "dense 8, tanh, 10, -100",
    "dense 8, selu, 10, -100",
    "conv 8, gelu, 10, -100",
    "conv 8, relu, 10, -100",
    "conv 8, relu, 256, -100"
  })
  void unitsThatPassOnNoGradientAreDead(String layer, String activation, int side, float bias) {
    Hyperparameters settings =
        settings(
            layer
                + ", "
                + activation
                + (layer.startsWith("conv") ? ", maxpool 2, globalavgpool" : ""),
            Map.of());
    Network network =
        Network.initialise(
            NetworkLayout.of(ModelType.CNN, ItemShape.of(side, side, 3), 3, settings), settings);
    NamedParameter biases =
        network.layout().description().layers().get(0).parameter("bias").orElseThrow();
    FloatArray parameters = FloatArray.zeros((int) network.parameterCount());
    parameters.put((int) biases.offset(), new float[] {bias, 1, bias, 1, 1, 1, 1, 1}, 8);
    network.restoreParameters(parameters);

    assertThat(measure(network, side > 10 ? 5 : 32).get(1).deadShare()).isEqualTo(0.25);
  }

  @Test
  void aFewItemsGiveNoDeadShare() {
    assertThat(measure(RandomBatches.network(ModelType.MLP), 4))
        .allMatch(layer -> layer.deadShare() == null);
  }

  @Test
  void frozenLayersHaveNeitherGradientNorDeadUnits() {
    Hyperparameters settings = settings("whiten, relu, conv 4", Map.of());
    List<LayerStatistics> layers =
        measure(
            Network.initialise(NetworkLayout.of(ModelType.CNN, PICTURE, 3, settings), settings),
            32);

    assertThat(layers.get(0).gradient()).isNull();
    assertThat(layers.get(0).updateRatio()).isNull();
    assertThat(layers.get(1).deadShare()).isNull();
    assertThat(layers.get(2).updateRatio()).isPositive();
  }

  @Test
  void aLargeNetworkIsMeasuredInNoMoreHeapThanItTrainsIn() {
    Hyperparameters settings = Hyperparameters.defaultsOf(ModelType.CNN);
    for (int side : new int[] {28, 64, 128, 256}) {
      NetworkDescription network =
          NetworkLayout.of(ModelType.CNN, ItemShape.of(side, side, 3), 10, settings).description();
      FloatBuffer parameters = FloatBuffer.allocate((int) network.parameterCount());
      long training = SimdLayers.of(network, parameters).build(SharedThreads.INSTANCE).heapBytes();

      long probe =
          SimdLayers.observed(network, parameters, fused -> (item, channelStep, positionStep) -> {})
              .heapBytes(ProbeSize.of(network, 32).itemsAtOnce());

      assertThat(probe).as("side " + side).isLessThan(Math.max(training, 40 << 20));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "conv 8, batchnorm, relu, dropout 0.2, residual(conv 4 stride 2, batchnorm), dense 9, batchnorm; muon; true",
        "conv 8, batchnorm, relu, dropout 0.2, residual(conv 4 stride 2, batchnorm), dense 9, batchnorm; adam; false",
        "conv 8 padding 0, relu, maxpool 2, dense 16, relu; adam; true",
        "dense 128, relu; adam; true",
        "dense 128, relu; adam; false"
      })
  void measuringChangesNoBit(String layers, String optimizer, boolean fast) {
    Hyperparameters settings =
        settings(layers, Map.of("optimizer", optimizer, "dropout", 0.3))
            .with(HyperparameterCatalog.GRADIENT, "auto");
    NetworkLayout layout = NetworkLayout.of(ModelType.CNN, PICTURE, 3, settings);
    Network plain =
        fast ? Network.initialise(layout, settings) : Network.withDl4jLayers(layout, settings);
    Network measured =
        fast ? Network.initialise(layout, settings) : Network.withDl4jLayers(layout, settings);

    for (int step = 0; step < 6; step++) {
      plain.trainStep(sparseBatch(plain, 48, step));
      if (step % 2 == 0) {
        var _ = measured.measure(sparseBatch(measured, 32, 99));
      }
      measured.trainStep(sparseBatch(measured, 48, step));
    }

    assertThat(measured.copyState()).isEqualTo(plain.copyState());
  }

  @Test
  void aMeasurementThatFailsAfterBatchNormChangesNoBit() {
    Hyperparameters settings = settings("conv 4, batchnorm, relu", Map.of());
    Network network =
        Network.initialise(NetworkLayout.of(ModelType.CNN, PICTURE, 3, settings), settings);
    NetworkState before = network.copyState();
    Batch faulty = RandomBatches.batch(network, 32, 1);
    faulty.labels()[0] = 1_000_000;

    assertThatThrownBy(() -> network.measure(faulty)).isInstanceOf(IndexOutOfBoundsException.class);

    assertThat(network.copyState()).isEqualTo(before);
  }

  /** Mostly zeros make a first dense layer reorder its weights. */
  private static Batch sparseBatch(Network network, int items, long number) {
    Batch batch = RandomBatches.batch(network, items, number);
    for (int i = 0; i < batch.features().length; i++) {
      batch.features()[i] *= batch.features()[i] > 0.9 ? 1 : 0;
    }
    return batch;
  }

  private static Hyperparameters settings(String layers, Map<String, Object> others) {
    return new RandomNetwork(ModelType.CNN, PICTURE, layers).settings(others);
  }

  private static List<LayerStatistics> measure(Network network, int items) {
    Batch batch = RandomBatches.batch(network, items, 1);
    if (network.needsInitFromData()) {
      network.initFromData(batch);
    }
    LayerProbe probe = network.measure(batch);
    network.trainStep(batch);
    return network.finish(probe);
  }

  private static Map<String, float[]> outputs(Network network) {
    Map<String, float[]> outputs = new HashMap<>();
    network.observe(RandomBatches.batch(network, 1, 5), LayerObserver.storingIn(outputs));
    return outputs;
  }
}
