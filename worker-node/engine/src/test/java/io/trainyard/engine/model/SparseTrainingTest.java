package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SparseTrainingTest {
  /** The fast path reorders the weights for inputs that are mostly zero. */
  @Test
  void aCopyOfTheStateTrainsOnLikeItsNetwork() {
    Hyperparameters settings = new Hyperparameters(1, 8, 0.001, 5, Map.of("units", List.of(128)));
    NetworkLayout layout = NetworkLayout.of(ModelType.MLP, ItemShape.of(8, 8), 3, settings);
    Network network = Network.initialise(layout, settings);
    Network copy = Network.initialise(layout, settings);
    Batch dots = network.newBatch(8);
    while (!dots.isFull()) {
      byte[] picture = new byte[64];
      picture[7 * dots.items()] = 100;
      dots.add(picture);
    }

    network.trainStep(dots);
    copy.restore(network.copyState());

    assertThat(copy.trainStep(dots)).isEqualTo(network.trainStep(dots));
    assertThat(copy.predict(dots)).isEqualTo(network.predict(dots));
    assertThat(copy.parameters()).isEqualTo(network.parameters());
  }
}
