package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SplittableRandom;
import org.assertj.core.data.Offset;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.dataset.DataSet;

/**
 * Compares the gradients of the fast path with central differences of the loss. Plain DL4J computes
 * the loss, in double precision.
 */
class GradientTest {
  private static final int CHECKED = 80;
  private static final double STEP = 1e-5;

  /** Adam's first moments after one step are this fraction of the gradient. */
  private static final double SHARE = 0.1;

  @ParameterizedTest
  @CsvSource({
    "MLP, 4, 5, '{\"units\":[7,6]}'",
    "CNN, 12, 13, '{\"filters\":[3,4],\"units\":[5]}'",
    "LSTM, 5, 4, '{\"units\":[5,3]}'"
  })
  void areTheSlopeOfTheLoss(ModelType model, int rows, int columns, String layers)
      throws Exception {
    @SuppressWarnings("unchecked")
    Map<String, Object> chosen = Json.read(layers.getBytes(StandardCharsets.UTF_8), Map.class);
    Hyperparameters settings =
        new Hyperparameters(1, 16, 0.001, 3, chosen).with(HyperparameterCatalog.GRADIENT, "exact");
    NetworkLayout layout = NetworkLayout.of(model, ItemShape.of(rows, columns), 3, settings);
    Network fast = Network.initialise(layout, settings);
    Batch batch = RandomBatches.batch(fast, 9, 1);
    MultiLayerNetwork exact =
        ((MultiLayerNetwork) Network.withDl4jLayers(layout, settings).dl4j().model())
            .convertDataType(DataType.DOUBLE);

    fast.trainStep(batch);

    float[] moments = fast.copyState().optimizerState().toArray();
    DataSet data = data(layout, batch);
    SplittableRandom random = new SplittableRandom(1);
    double largest = 0;
    for (int i = 0; i < CHECKED; i++) {
      int parameter = random.nextInt(moments.length / 2);
      double gradient = moments[parameter] / SHARE;
      assertThat(gradient)
          .as("gradient of parameter %d", parameter)
          .isCloseTo(slope(exact, data, parameter), Offset.offset(1e-5));
      largest = Math.max(largest, Math.abs(gradient));
    }
    assertThat(largest).isGreaterThan(0.01);
  }

  private static DataSet data(NetworkLayout layout, Batch batch) {
    NativeBatchArrays arrays = new NativeBatchArrays(layout);
    return new DataSet(
        arrays.features(batch).castTo(DataType.DOUBLE),
        arrays.targets(batch).castTo(DataType.DOUBLE));
  }

  private static double slope(MultiLayerNetwork network, DataSet data, int parameter) {
    double value = network.params().getDouble(parameter);
    network.params().putScalar(parameter, value + STEP);
    double above = network.score(data, true);
    network.params().putScalar(parameter, value - STEP);
    double below = network.score(data, true);
    network.params().putScalar(parameter, value);
    return (above - below) / (2 * STEP);
  }
}
