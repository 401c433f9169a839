package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.Sums;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.architecture.NetworkArchitecture;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Evaluator;
import io.trainyard.engine.targets.RegressionTarget;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegressionTrainingTest {
  private static final NumberLabel LABEL =
      new NumberLabel(
          20,
          new NumberLabel.Levels(0, 100, 20, 10),
          new NumberLabel.Targets(0, 100, null, 20, 10));
  private static final RegressionTarget NUMBERS = RegressionTarget.of(LABEL, Sums.TYPICAL);

  private static Batch batch(double... values) {
    Batch batch = new Batch(values.length, new int[] {0});
    for (double value : values) {
      batch.add(new float[] {(float) value / 30});
      batch.labels()[batch.items() - 1] = value;
    }
    return batch;
  }

  @ParameterizedTest
  @CsvSource({"plain, typical", "tabular, typical", "plain, expected"})
  void theFastPathTrainsLikeDl4j(String recipe, String prediction) {
    NumberLabel skewed = new NumberLabel(5, LABEL.levels(), LABEL.targets());
    Hyperparameters settings =
        new Hyperparameters(
            1,
            3,
            0.001,
            7L,
            Map.of("optimizer", "sgd", "recipe", recipe, "units", List.of(40, 20)));
    NetworkLayout layout =
        NetworkLayout.of(
            ModelType.MLP,
            ItemShape.of(1),
            RegressionTarget.of(skewed, prediction),
            NetworkArchitecture.of(ModelType.MLP, settings));
    Network fast = Network.initialise(layout, settings);
    Network reference = Network.withDl4jLayers(layout, settings);
    Batch batch = batch(10, 20, 60);

    for (int step = 0; step < 3; step++) {
      assertThat(fast.trainStep(batch)).isCloseTo(reference.trainStep(batch), within(1e-4));
    }
    assertThat(fast.isFast()).isTrue();
    assertThat(fast.parameters()).containsExactly(reference.parameters(), within(1e-5f));
  }

  @ParameterizedTest
  @CsvSource({"9, 9", "15, 15", "18, 18", "19, 18", "28, 27", "29, 27"})
  void theMarginIsTheSmallestResidualThatCoversNineInTen(int residuals, int rank) {
    Evaluator evaluator = NUMBERS.newEvaluator();
    for (int i = 1; i <= residuals; i++) {
      evaluator.add(batch(20), new float[] {i / 10f});
    }

    assertThat(evaluator.result().margin()).isCloseTo(rank / 10.0, within(0.01));
  }

  @Test
  void statesErrorsInTheUnitOfTheLabel() {
    Evaluator evaluator = NUMBERS.newEvaluator();
    evaluator.add(batch(10, 20, 60), new float[] {-1, 0.3f, 3.6f});
    EvaluationResult result = evaluator.result();
    NumberErrors errors = Objects.requireNonNull(result.errors());

    assertThat(errors.error()).isCloseTo(7 / 3.0, within(0.01));
    assertThat(errors.rmse()).isCloseTo(Math.sqrt(25 / 3.0), within(0.01));
    assertThat(errors.r2()).isCloseTo(1 - 25 / 1400.0, within(1e-4));
    assertThat(errors.baselineError()).isCloseTo(50 / 3.0, within(0.01));
    assertThat(result.margin())
        .as("few residuals give a wider range than the largest")
        .isGreaterThan(0.4);
  }
}
