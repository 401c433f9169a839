package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.kernel.FusedLstm;
import io.trainyard.engine.kernel.Im2ColConvolution;
import io.trainyard.engine.kernel.OneDnnAvailability;
import io.trainyard.engine.kernel.OneDnnConvolution;
import io.trainyard.engine.kernel.ReluMaxPooling;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.assertj.core.data.Offset;
import org.bytedeco.javacpp.Pointer;
import org.deeplearning4j.nn.layers.recurrent.LastTimeStepLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LayerAccelerationTest {
  /** ND4J keeps the shapes of arrays, in a few kilobytes. */
  private static final long SHAPES = 20_000;

  @Test
  void convolutionsUseOneDnn() {
    assumeTrue(
        OneDnnAvailability.isAvailable(), "the native library for this platform lacks oneDNN");

    MultiLayerNetwork network = RandomBatches.network(ModelType.CNN).dl4j();

    assertThat(network.getLayer(0).getHelper()).isInstanceOf(Im2ColConvolution.class);
    assertThat(network.getLayer(1)).isInstanceOf(ReluMaxPooling.class);
    assertThat(network.getLayer(2).getHelper()).isInstanceOf(OneDnnConvolution.class);
  }

  @Test
  void recurrentLayerUsesTheFusedImplementation() {
    LastTimeStepLayer last =
        (LastTimeStepLayer) RandomBatches.network(ModelType.LSTM).dl4j().getLayer(0);

    assertThat(last.getUnderlying().getHelper()).isInstanceOf(FusedLstm.class);
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void releaseFreesTheMemoryOfTheFasterLayers(ModelType model) {
    long before = Pointer.totalBytes();
    Network network = RandomBatches.network(model);
    for (int items : new int[] {64, 5, 64}) {
      network.learn(RandomBatches.batch(network, items, items));
    }

    network.release();

    assertThat(Pointer.totalBytes()).isLessThan(before + SHAPES);
  }

  @ParameterizedTest
  @CsvSource({
    "CNN, 22, 22, 1, '{\"filters\":[8,1,16],\"units\":[9,5]}'",
    "CNN, 4, 5, 3, '{\"filters\":[7]}'",
    "LSTM, 6, 7, 2, '{\"units\":[12,1,9]}'"
  })
  void givesTheSameNumbersAsDl4jWithOtherLayers(
      ModelType model, int rows, int columns, int channels, String layers) throws Exception {
    @SuppressWarnings("unchecked")
    Map<String, Object> chosen = Json.read(layers.getBytes(StandardCharsets.UTF_8), Map.class);
    assertSameNumbers(
        model, ItemShape.of(rows, columns, channels), new Hyperparameters(1, 16, 0.001, 3, chosen));
  }

  @ParameterizedTest
  @CsvSource({"CNN, 28, 28, 1", "CNN, 17, 12, 3", "LSTM, 28, 28, 1", "LSTM, 5, 9, 2"})
  void givesTheSameNumbersAsDl4j(ModelType model, int rows, int columns, int channels) {
    assertSameNumbers(
        model, ItemShape.of(rows, columns, channels), RandomBatches.settings(0.001, 3));
  }

  private static void assertSameNumbers(
      ModelType model, ItemShape shape, Hyperparameters settings) {
    NetworkLayout layout = NetworkLayout.of(model, shape, 6, settings);
    Network fast = Network.initialise(layout, settings);
    Network stock = Network.withoutAcceleration(layout, settings);

    Batch batch = RandomBatches.batch(fast, 12, 1);
    assertClose(fast.predict(batch), stock.predict(batch), 1e-5f);
    for (int i = 0; i < 3; i++) {
      Batch next = RandomBatches.batch(fast, i == 1 ? 7 : 12, i);
      assertThat(fast.learn(next)).isCloseTo(stock.learn(next), Offset.offset(1e-4));
      assertGradientsAgree(fast, stock);
    }
    assertClose(fast.predict(batch), stock.predict(batch), 1e-3f);
  }

  private static void assertGradientsAgree(Network fast, Network stock) {
    // Compare moments, because Adam divides by the gradient's size and parameters would differ by
    // amplified noise.
    assertClose(firstMoments(fast), firstMoments(stock), 2e-5f);
  }

  static void assertClose(float[] ours, float[] theirs, float within) {
    assertThat(ours).hasSameSizeAs(theirs);
    for (int i = 0; i < ours.length; i++) {
      if (!(Math.abs(ours[i] - theirs[i]) <= within)) {
        fail("number %d is %s, but DL4J computes %s", i, ours[i], theirs[i]);
      }
    }
  }

  private static float[] firstMoments(Network network) {
    float[] updater = network.state().updater().toArray();
    return java.util.Arrays.copyOf(updater, updater.length / 2);
  }
}
