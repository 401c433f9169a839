package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The quick tests of this module run without the Vector API, as a worker may. */
class Dl4jFallbackTest {
  @Test
  void batchNormMuonAndClippingTrainWithoutTheVectorApi() {
    Hyperparameters settings =
        new Hyperparameters(
            1,
            40,
            0.01,
            1,
            Map.of(
                "layers",
                "residual(dense 8, batchnorm), relu",
                "optimizer",
                "muon",
                "clipNorm",
                5.0));
    Network network =
        Network.initialise(NetworkLayout.of(ModelType.MLP, ItemShape.of(2), 2, settings), settings);
    Batch batch = network.newBatch(40);
    for (int item = 0; item < 40; item++) {
      batch.add(new float[] {item % 2, item % 5});
      batch.labels()[item] = item % 2;
    }

    double first = network.trainStep(batch);
    double last = first;
    for (int step = 0; step < 20; step++) {
      last = network.trainStep(batch);
    }

    assertThat(last).isLessThan(first / 2);
    network.release();
  }
}
