package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.NetworkLayout;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepMergingTest {
  @ParameterizedTest
  @CsvSource({
    "MLP, 28, 128, 0.005, adam, 50, true",
    "MLP, 56, 128, 0.001, adamw, 50, true",
    "MLP, 56, 128, 0.005, adam, 50, false",
    "MLP, 16, 128, 0.006, adam, 50, false",
    "MLP, 28, 256, 0.001, adam, 50, false",
    "MLP, 28, 128, 0.001, sgd, 50, false",
    "MLP, 28, 128, 0.001, muon, 50, false",
    "MLP, 28, 128, 0.001, adam, 49, false",
    "CNN, 28, 128, 0.001, adam, 50, false",
    "LSTM, 28, 128, 0.001, adam, 50, false"
  })
  void onlyAnMlpWithSmallStepsMergesThem(
      ModelType model,
      int side,
      int batch,
      double rate,
      String optimizer,
      int learned,
      boolean suits) {
    var settings = new Hyperparameters(1, batch, rate, 1, Map.of("optimizer", optimizer));
    var layout = NetworkLayout.of(model, ItemShape.of(side, side), 10, settings);

    assertThat(StepMerging.isAllowed(layout, settings, learned)).isEqualTo(suits);
  }
}
