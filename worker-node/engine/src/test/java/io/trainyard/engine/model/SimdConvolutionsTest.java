package io.trainyard.engine.model;

import static io.trainyard.engine.model.LayerAccelerationTest.assertClose;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.kernel.SimdConvolutions;
import io.trainyard.simd.ConvolutionLayers;
import io.trainyard.simd.SimdAvailability;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares networks that learn with {@link SimdConvolutions} with plain DL4J. */
class SimdConvolutionsTest {
  @BeforeEach
  void requireVectors() {
    assertThat(ModuleLayer.boot().findModule("jdk.incubator.vector")).isPresent();
    assumeTrue(SimdAvailability.isAvailable(), "this processor has no fused multiply-add");
  }

  @ParameterizedTest
  @CsvSource({
    "28, 28, 1, '{}'",
    "17, 12, 3, '{\"filters\":[17,33],\"units\":[9,5],\"dropout\":0.3}'",
    "22, 23, 2, '{\"filters\":[8,1,16],\"optimizer\":\"adamw\",\"weightDecay\":0.1}'",
    "4, 5, 3, '{\"filters\":[7],\"optimizer\":\"sgd\",\"weightDecay\":0.1}'"
  })
  void learnsLikeDl4j(int rows, int columns, int channels, String options) throws IOException {
    Hyperparameters settings = settings(options);
    NetworkLayout layout =
        NetworkLayout.of(ModelType.CNN, ItemShape.of(rows, columns, channels), 3, settings);
    Network fast = Network.initialise(layout, settings);
    Network stock = Network.withoutAcceleration(layout, settings);
    fast.setClassWeights(new float[] {0.5f, 2, 1});
    stock.setClassWeights(new float[] {0.5f, 2, 1});

    for (int items : new int[] {7, 12, 1, 12}) {
      fast.restore(stock.state());
      Batch batch = RandomBatches.batch(fast, items, stock.iteration());
      assertThat(fast.learnWithSimd(batch)).isCloseTo(stock.learn(batch), within(1e-4));
      assertClose(fast.state().updater().toArray(), stock.state().updater().toArray(), 2e-5f);
      assertThat(fast.trainingScore()).isEqualTo(stock.trainingScore());
      assertThat(fast.iteration()).isEqualTo(stock.iteration());
    }
    Batch batch = RandomBatches.batch(fast, 5, 9);
    assertClose(fast.predict(batch), stock.predict(batch), 1e-3f);
  }

  @Test
  void takesTurnsWithTheOtherLayersAndKeepsNoState() {
    Network used = RandomBatches.network(ModelType.CNN);
    used.learnWithSimd(RandomBatches.batch(used, 9, 1));
    used.learn(RandomBatches.batch(used, 9, 2));
    Network fresh = RandomBatches.network(ModelType.CNN);
    Network other = RandomBatches.network(ModelType.CNN);
    fresh.restore(used.state());
    other.restore(used.state());
    Batch batch = RandomBatches.batch(used, 4, 3);

    used.learnWithSimd(batch);
    fresh.learnWithSimd(batch);
    other.learn(batch);

    assertThat(used.parameterHash())
        .isEqualTo(fresh.parameterHash())
        .isNotEqualTo(other.parameterHash());
  }

  @Test
  void aWeightThatIsNotANumberReachesTheLoss() {
    Network network = RandomBatches.network(ModelType.CNN);
    float[] parameters = network.parameters();
    parameters[40] = Float.NaN;
    network.restoreParameters(FloatArray.of(parameters));

    assertThat(network.learnWithSimd(RandomBatches.batch(network, 4, 1))).isNaN();
  }

  @Test
  void leavesBatchesThatWouldFillTheHeapToTheOtherLayers() {
    SimdConvolutions convolutions =
        LayerAcceleration.simdConvolutions(RandomBatches.mnist(ModelType.CNN)).orElseThrow();

    assertThat(convolutions.supports(512)).isTrue();
    assertThat(convolutions.supports(2048)).isFalse();
    ConvolutionLayers wide = new ConvolutionLayers(1, 28, 28, List.of(512, 512, 512));
    assertThat(new SimdConvolutions(wide).supports(1)).isFalse();
  }

  private static Hyperparameters settings(String options) throws IOException {
    @SuppressWarnings("unchecked")
    Map<String, Object> chosen = Json.read(options.getBytes(StandardCharsets.UTF_8), Map.class);
    return new Hyperparameters(1, 16, 0.001, 3, chosen);
  }
}
