package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.archive.FloatArray;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The faster dense layers, output layer and Adam give the same numbers as DL4J's, to the bit. */
class ExactNumbersTest {
  private static final int STEPS = 4;

  @ParameterizedTest
  @CsvSource({
    "128, '{}'",
    "16, '{}'",
    "3, '{\"units\":[40,8],\"dropout\":0.3}'",
    "1, '{}'",
    "50, '{\"optimizer\":\"adamw\",\"weightDecay\":0.01}'"
  })
  void learnsPicturesLikeDl4j(int items, String options) throws Exception {
    Hyperparameters settings = settings(items, 0.001, options);
    NetworkLayout layout = NetworkLayout.of(ModelType.MLP, ItemShape.of(28, 28), 10, settings);

    assertLearnsTheSame(
        Network.initialise(layout, settings), Network.withoutAcceleration(layout, settings));
  }

  @ParameterizedTest
  @CsvSource({
    "1, 2, '{\"units\":[5]}'",
    "2, 2, '{\"units\":[6,4]}'",
    "2, 3, '{\"units\":[1]}'",
    "7, 2, '{\"units\":[9,1,3]}'",
    "7, 3, '{\"units\":[5],\"optimizer\":\"sgd\"}'",
    "7, 3, '{\"units\":[5],\"optimizer\":\"sgd\",\"weightDecay\":0.1}'",
    "7, 3, '{\"units\":[5],\"weightDecay\":0.1}'"
  })
  void learnsSmallItemsLikeDl4j(int inputs, int classes, String options) throws Exception {
    Hyperparameters settings = settings(12, 0.01, options);
    NetworkLayout layout =
        NetworkLayout.of(ModelType.MLP, ItemShape.of(1, inputs), classes, settings);

    assertLearnsTheSame(
        Network.initialise(layout, settings), Network.withoutAcceleration(layout, settings));
  }

  @Test
  void weighsClassesLikeDl4j() throws Exception {
    Hyperparameters settings = settings(12, 0.01, "{\"units\":[5]}");
    NetworkLayout layout = NetworkLayout.of(ModelType.MLP, ItemShape.of(1, 7), 3, settings);
    Network fast = Network.initialise(layout, settings);
    Network stock = Network.withoutAcceleration(layout, settings);
    fast.setClassWeights(new float[] {0.1f, 2, 0.9f});
    stock.setClassWeights(new float[] {0.1f, 2, 0.9f});

    assertLearnsTheSame(fast, stock);
  }

  @ParameterizedTest
  @ValueSource(floats = {1e9f, 1e12f})
  void divergesInTheSameIterationAsDl4j(float scale) throws Exception {
    Hyperparameters settings = settings(12, 10, "{\"units\":[9,8],\"optimizer\":\"sgd\"}");
    NetworkLayout layout = NetworkLayout.of(ModelType.MLP, ItemShape.of(1, 7), 3, settings);

    List<Double> losses = losses(Network.withoutAcceleration(layout, settings), scale);

    assertThat(losses).first().isNotEqualTo(Double.NaN);
    assertThat(losses).last().isEqualTo(Double.NaN);
    assertThat(losses(Network.initialise(layout, settings), scale)).isEqualTo(losses);
  }

  @ParameterizedTest
  @CsvSource({
    "CNN, '{\"filters\":[3,4],\"units\":[5,6]}'",
    "CNN, '{\"filters\":[3],\"units\":[8],\"dropout\":0.3}'",
    "LSTM, '{\"units\":[5,3]}'",
    "LSTM, '{\"units\":[6],\"optimizer\":\"sgd\"}'"
  })
  void learnsAfterOtherLayersLikeDl4j(ModelType model, String options) throws Exception {
    Hyperparameters settings = settings(12, 0.01, options);
    NetworkLayout layout = NetworkLayout.of(model, ItemShape.of(12, 13), 3, settings);
    Network withDl4jsDenseLayers = Network.withoutAcceleration(layout, settings);
    LayerAcceleration.enable(withDl4jsDenseLayers.dl4j());

    assertLearnsTheSame(Network.initialise(layout, settings), withDl4jsDenseLayers);
  }

  /** Also predicts between two steps, and the last batch is smaller. */
  private static void assertLearnsTheSame(Network fast, Network stock) {
    int items = fast.hyperparameters().batchSize();
    for (int i = 0; i < STEPS; i++) {
      Batch batch = RandomBatches.batch(fast, i == STEPS - 1 ? items / 2 + 1 : items, i);
      assertThat(fast.learn(batch)).as("loss of step %d", i).isEqualTo(stock.learn(batch));
      if (i == 1) {
        assertThat(fast.predict(batch)).isEqualTo(stock.predict(batch));
      }
    }
    assertThat(fast.parameters()).isEqualTo(stock.parameters());
  }

  /** Of a network that starts with weights that are too large. */
  private static List<Double> losses(Network network, float scale) {
    float[] parameters = network.parameters();
    for (int i = 0; i < parameters.length; i++) {
      parameters[i] *= scale;
    }
    network.restoreParameters(FloatArray.of(parameters));
    return IntStream.range(0, 10)
        .mapToObj(i -> network.learn(RandomBatches.batch(network, 12, i)))
        .toList();
  }

  private static Hyperparameters settings(int items, double learningRate, String options)
      throws Exception {
    @SuppressWarnings("unchecked")
    Map<String, Object> chosen = Json.read(options.getBytes(StandardCharsets.UTF_8), Map.class);
    return new Hyperparameters(1, items, learningRate, 3, chosen);
  }
}
