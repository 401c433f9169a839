package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.util.ModelSerializer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.nd4j.linalg.factory.Nd4j;

/** Networks with random hyperparameters, for items of 24 x 20 x 3 numbers. */
class ChosenNetworksTest {
  private static final List<Integer> SHAPE = List.of(24, 20, 3);
  private static final int CLASSES = 4;
  private static final int FOR_EACH_TYPE = 5;

  @TempDir Path folder;

  static Stream<Arguments> randomHyperparameters() {
    SplittableRandom random = new SplittableRandom(4);
    return Stream.of(ModelType.values())
        .flatMap(model ->
            Stream.generate(() -> Arguments.of(model, random(random, model))).limit(FOR_EACH_TYPE));
  }

  private static Hyperparameters random(SplittableRandom random, ModelType model) {
    Map<String, Object> chosen = new HashMap<>();
    chosen.put("units", sizes(random, 3));
    if (HyperparameterCatalog.FILTERS.defaultOf(model).isPresent()) {
      chosen.put("filters", sizes(random, 2));
    }
    chosen.put("dropout", random.nextInt(3) / 4.0);
    chosen.put("optimizer", List.of("adam", "adamw", "sgd").get(random.nextInt(3)));
    chosen.put("weightDecay", random.nextInt(2) / 100.0);
    return new Hyperparameters(1, 16, 0.01, random.nextLong(), chosen);
  }

  private static List<Integer> sizes(SplittableRandom random, int most) {
    List<Integer> sizes = new ArrayList<>();
    for (int i = random.nextInt(most); i >= 0; i--) {
      sizes.add(random.nextInt(1, 20));
    }
    return sizes;
  }

  @ParameterizedTest
  @MethodSource("randomHyperparameters")
  void trainOnFromTheirFileAsIfTheyHadNeverStopped(ModelType model, Hyperparameters chosen)
      throws IOException {
    ModelProvenance provenance = provenance(model, chosen);
    Network whole = Network.initialise(provenance.layout(), chosen);
    train(whole, 0, 3);
    Path file = folder.resolve("model.zip");
    TestModels.write(new TrainedModel(List.of(whole), provenance), file);

    Network read = TestModels.readWithState(file).network();

    assertThat(ModelFile.check(file)).isEqualTo(provenance);
    train(whole, 3, 6);
    train(read, 3, 6);
    assertThat(ParameterHash.of(read)).isEqualTo(ParameterHash.of(whole));
    assertThat(read.copyState().optimizerState()).isEqualTo(whole.copyState().optimizerState());
  }

  @ParameterizedTest
  @MethodSource("randomHyperparameters")
  void canBeOpenedByPlainDl4j(ModelType model, Hyperparameters chosen) throws IOException {
    ModelProvenance provenance = provenance(model, chosen);
    Network network = Network.initialise(provenance.layout(), chosen);
    train(network, 0, 3);
    Path file = folder.resolve("model.zip");
    TestModels.write(new TrainedModel(List.of(network), provenance), file);

    MultiLayerNetwork plain = ModelSerializer.restoreMultiLayerNetwork(file.toFile(), true);

    assertThat(network.parameterCount()).isEqualTo(network.layout().parameterCount());
    assertThat(plain.getUpdater().getStateViewArray().length())
        .isEqualTo(provenance.optimizerStateSize());
    Batch batch = RandomBatches.batch(network, 3, 9);
    long[] shape =
        Stream.concat(Stream.of(3), network.layout().networkShape().stream())
            .mapToLong(Integer::longValue)
            .toArray();
    float[] expected =
        plain.output(Nd4j.createFromArray(batch.features()).reshape(shape)).data().asFloat();
    float[] probabilities = network.predict(batch);
    for (int i = 0; i < expected.length; i++) {
      assertThat(probabilities[i]).isCloseTo(expected[i], within(1e-4f));
    }
  }

  private static void train(Network network, int from, int to) {
    for (int i = from; i < to; i++) {
      assertThat(network.trainStep(RandomBatches.batch(network, i % 3 == 2 ? 5 : 16, i)))
          .isFinite();
    }
  }

  private static ModelProvenance provenance(ModelType model, Hyperparameters chosen) {
    return new ModelProvenance(
        model,
        "0f".repeat(32),
        false,
        SHAPE,
        CLASSES,
        List.of("a", "b", "c", "d"),
        chosen,
        0,
        3,
        SoftwareVersions.current(),
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
