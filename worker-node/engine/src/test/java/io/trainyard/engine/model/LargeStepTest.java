package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.archive.FloatArray;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LargeStepTest {
  private static final int ITEMS = 16;

  private final Hyperparameters settings =
      new Hyperparameters(
          1,
          ITEMS,
          0.01,
          1,
          Map.of(
              "layers", "conv 8, relu, globalmaxpool", "optimizer", "muon", "gradient", "exact"));
  private final NetworkLayout layout =
      NetworkLayout.of(ModelType.CNN, ItemShape.of(8, 8, 3), 4, settings);

  @Test
  void theGradientOfOneBatchGivesAnOrdinaryStep() {
    Network ordinary = Network.initialise(layout, settings);
    Network large = Network.initialise(layout, settings);
    Batch batch = RandomBatches.batch(large, ITEMS, 1);

    double loss = ordinary.trainStep(batch);
    FloatArray sum = FloatArray.zeros((int) large.parameterCount());
    assertThat(large.addGradient(batch, 0, sum)).isEqualTo(loss);
    large.applyGradient(sum, ITEMS);

    assertThat(large.parameters()).isEqualTo(ordinary.parameters());
  }

  @Test
  void aHelperWithoutTheFastPathSendsTheSameGradient() {
    assertThat(twiceTheGradient(Network.withDl4jLayers(layout, settings)))
        .containsExactly(twiceTheGradient(Network.initialise(layout, settings)), within(1e-3f));
  }

  private float[] twiceTheGradient(Network network) {
    FloatArray sum = FloatArray.zeros((int) network.parameterCount());
    var _ = network.addGradient(RandomBatches.batch(network, ITEMS, 1), 0, sum);
    var _ = network.addGradient(RandomBatches.batch(network, ITEMS, 1), 1, sum);
    assertThat(sum.norm()).isPositive();
    return sum.toArray();
  }
}
