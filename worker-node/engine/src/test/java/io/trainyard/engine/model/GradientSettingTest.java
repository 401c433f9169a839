package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GradientSettingTest {
  private static final int ITEMS = 32;

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void picturesAreSampledByDefault(ModelType model) {
    ItemShape picture = ItemShape.of(12, 12);

    assertThat(memorise(model, picture, Map.of()))
        .isNotEqualTo(memorise(model, picture, Map.of("gradient", "exact")));
  }

  @Test
  void rowsOfATableAreNot() {
    ItemShape row = ItemShape.of(144);

    assertThat(memorise(ModelType.MLP, row, Map.of()))
        .isEqualTo(memorise(ModelType.MLP, row, Map.of("gradient", "exact")));
  }

  private static float[] memorise(ModelType model, ItemShape item, Map<String, Object> options) {
    Hyperparameters settings = new Hyperparameters(1, ITEMS, 0.005, 1, options);
    Network network = Network.initialise(NetworkLayout.of(model, item, 2, settings), settings);
    try {
      Batch batch = RandomBatches.batch(network, ITEMS, 1);
      for (int step = 0; step < 80; step++) {
        network.learn(batch);
      }
      float[] answers = network.predict(batch);
      for (int i = 0; i < ITEMS; i++) {
        assertThat(answers[2 * i + batch.classOf(i)]).isGreaterThan(0.5f);
      }
      return answers;
    } finally {
      network.release();
    }
  }
}
