package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.merging.LargeSteps;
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
  void aLargeStepAfterSmallOnesMovesTheOutputLayerAsFarAsTheyDo() {
    Network network = Network.initialise(layout, settings);
    network.setLearningRate(1e-5);
    Batch batch = RandomBatches.batch(network, ITEMS, 1);
    for (int step = 0; step < 30; step++) {
      var _ = network.trainStep(batch);
    }
    int bias = (int) network.parameterCount() - 1;
    float before = network.parameters()[bias];
    FloatArray sum = FloatArray.zeros(bias + 1);
    for (int step = 0; step < 25; step++) {
      var _ = network.addGradient(batch, step, sum);
    }

    network.applyGradient(sum, 25 * ITEMS);

    // With a steady gradient, a step of Adam is as long as its rate.
    assertThat(Math.abs(network.parameters()[bias] - before)).isCloseTo(1e-5f, within(1e-6f));
  }

  @Test
  void aStepOfOneItemLeavesAsLittleMomentumAsThatItemWouldInABatch() {
    assertThat(momentumOfOneItem(1))
        .isPositive()
        .isCloseTo(momentumOfOneItem(ITEMS), withinPercentage(1));
  }

  private double momentumOfOneItem(int itemsOfStep) {
    Network network = Network.initialise(layout, settings);
    FloatArray sum = FloatArray.zeros((int) network.parameterCount());
    var _ = network.addGradient(RandomBatches.batch(network, 1, 1), 0, sum);
    network.applyGradient(sum, itemsOfStep);
    return network.liveState().optimizerState().norm();
  }

  @Test
  void aRunKeepsItsLeastNumberOfStepsEvenIfItStopsEarly() {
    Hyperparameters patient = settings.withEpochs(100).with(HyperparameterCatalog.PATIENCE, 2L);

    assertThat(LargeSteps.items(layout, settings.withEpochs(6), 7_000)).isEqualTo(60);
    assertThat(LargeSteps.items(layout, patient, 7_000)).isEqualTo(60);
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
