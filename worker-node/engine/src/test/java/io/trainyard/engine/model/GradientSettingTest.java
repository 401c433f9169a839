package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.simd.SimdAvailability;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GradientSettingTest {
  private static final int ITEMS = 32;

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void picturesAreSampledByDefault(ModelType model) {
    assumeTrue(SimdAvailability.isAvailable(), "this processor has no fused multiply-add");
    ItemShape picture = ItemShape.of(12, 12);

    assertThat(overfit(model, picture, Map.of()))
        .isNotEqualTo(overfit(model, picture, Map.of("gradient", "exact")));
  }

  @Test
  void rowsOfATableAreNot() {
    ItemShape row = ItemShape.of(144);

    assertThat(overfit(ModelType.MLP, row, Map.of()))
        .isEqualTo(overfit(ModelType.MLP, row, Map.of("gradient", "exact")));
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void aResumedSampleHasTheSameBitsOnOtherThreads(ModelType model) {
    assumeTrue(SimdAvailability.isAvailable(), "this processor has no fused multiply-add");
    Network first = withDropout(model, "auto");
    Network resumed = withDropout(model, "auto");
    Network exact = withDropout(model, "exact");
    trainTwoMicroBatches(first, 100, 1);
    resumed.restore(first.copyState());
    exact.restore(first.copyState());

    assertThat(trainTwoMicroBatches(resumed, 3, 5))
        .isEqualTo(trainTwoMicroBatches(first, 3, 1))
        .isNotEqualTo(trainTwoMicroBatches(exact, 3, 1));
    List.of(first, resumed, exact).forEach(Network::release);
  }

  private static Network withDropout(ModelType model, String gradient) {
    Hyperparameters settings =
        new Hyperparameters(
            1, ITEMS, 0.01, 1, Map.of("dropout", 0.1, "units", List.of(48), "gradient", gradient));
    return Network.initialise(NetworkLayout.of(model, ItemShape.of(12, 12), 2, settings), settings);
  }

  private static String trainTwoMicroBatches(Network network, int steps, int threads) {
    ComputeThreads before = new ComputeThreads(threads).install();
    try {
      Batch batch = RandomBatches.batch(network, 150, 1);
      for (int step = 0; step < steps; step++) {
        network.trainStep(batch);
      }
      return ParameterHash.of(network);
    } finally {
      before.install().close();
    }
  }

  private static float[] overfit(ModelType model, ItemShape item, Map<String, Object> options) {
    Hyperparameters settings = new Hyperparameters(1, ITEMS, 0.005, 1, options);
    Network network = Network.initialise(NetworkLayout.of(model, item, 2, settings), settings);
    try {
      Batch batch = RandomBatches.batch(network, ITEMS, 1);
      for (int step = 0; step < 160; step++) {
        network.trainStep(batch);
      }
      float[] predictions = network.predict(batch);
      for (int i = 0; i < ITEMS; i++) {
        assertThat(predictions[2 * i + batch.classOf(i)]).isGreaterThan(0.5f);
      }
      return predictions;
    } finally {
      network.release();
    }
  }
}
