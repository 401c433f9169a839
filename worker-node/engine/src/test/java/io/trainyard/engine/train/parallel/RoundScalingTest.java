package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.NetworkLayout;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundScalingTest {
  /** Stored runs rely on these values. */
  @ParameterizedTest
  @CsvSource({
    "convnet-small, 1, 1, 1, 1",
    "convnet-small, 2, 20, 1.2311, 1.0718",
    "convnet-small, 4, 10, 1.5157, 1.1487",
    "convnet-small, 10, 5, 1.9953, 1.2589",
    "convnet-small, 16, 5, 2.2974, 1.3195",
    "globalmaxpool, 10, 20, 1, 1"
  })
  void moreWorkersTakeLongerStepsOfMuonInShorterRounds(
      String layers, int workers, int iterations, double rateFactor, float outerRate) {
    RoundScaling scaling = of(Map.of("layers", layers, "optimizer", "muon"), workers);

    assertThat(scaling.iterations()).isEqualTo(iterations);
    assertThat(scaling.rateFactor()).isCloseTo(rateFactor, within(1e-4));
    assertThat(scaling.outerRate()).isCloseTo(outerRate, within(1e-4f));
  }

  private static RoundScaling of(Map<String, Object> additional, int workers) {
    var settings = new Hyperparameters(4, 128, 0.007, 1, additional);
    NetworkLayout layout = NetworkLayout.of(ModelType.CNN, ItemShape.of(32, 32, 3), 10, settings);
    return RoundScaling.of(layout, settings, workers);
  }
}
