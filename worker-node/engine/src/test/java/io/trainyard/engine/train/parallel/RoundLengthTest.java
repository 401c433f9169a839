package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.NetworkLayout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundLengthTest {
  @ParameterizedTest
  @CsvSource({
    "MLP, 28, 128, 1, 1",
    "MLP, 28, 16, 2, 50",
    "CNN, 28, 16, 2, 20",
    "MLP, 200, 128, 2, 45",
    "MLP, 200, 16, 2, 100",
    "CNN, 200, 128, 2, 10"
  })
  void theRoundsOfALargeNetworkAreLongerTheLessAnIterationDoes(
      ModelType model, int side, int batch, int shards, int iterations) {
    NetworkLayout layout =
        NetworkLayout.of(model, ItemShape.of(side, side), 10, Hyperparameters.defaultsOf(model));

    assertThat(RoundLength.of(layout, batch, shards)).isEqualTo(iterations);
  }
}
