package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.NetworkLayout;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundPlanTest {
  private static final Hyperparameters SGD =
      new Hyperparameters(1, 6, 0.001, 5, Map.of("optimizer", "sgd"));

  @Test
  void sharesHaveAHigherRateOnlyWithAdam() {
    assertThat(plan(ModelType.LSTM, 430, 3).learningRateFactor()).isEqualTo(2);
    assertThat(plan(ModelType.LSTM, SGD, 430, 3).learningRateFactor()).isEqualTo(1);
  }

  @Test
  void oneWorkerAveragesNothing() {
    assertThat(plan(ModelType.MLP, 430, 1)).isEqualTo(new RoundPlan(1, false, 1));
  }

  @ParameterizedTest
  @CsvSource({
    "MLP, 430, 2, true",
    "MLP, 430, 3, true",
    "MLP, 430, 4, false",
    "MLP, 99, 2, false",
    "CNN, 430, 2, false"
  })
  void aFewWorkersLearnWholeBatchesInLongEpochs(
      ModelType model, int iterations, int shares, boolean whole) {
    assertThat(plan(model, iterations, shares).wholeBatches()).isEqualTo(whole);
    assertThat(plan(model, SGD, iterations, shares).wholeBatches()).isFalse();
  }

  private static RoundPlan plan(ModelType model, int iterations, int shares) {
    return plan(model, Hyperparameters.defaultsOf(model), iterations, shares);
  }

  private static RoundPlan plan(
      ModelType model, Hyperparameters settings, int iterations, int shares) {
    NetworkLayout layout = NetworkLayout.of(model, ItemShape.of(28, 28), 10, settings);
    return RoundPlan.of(layout, settings, iterations, shares);
  }
}
