package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerChoiceTest {
  @ParameterizedTest
  @CsvSource({
    "claims, 8, 900, 0, 1.3, expected",
    "mostly zeros, 0, 0, , 2000, expected",
    "prices of houses, 500, 3000, 0, 0.4, typical",
    "concentrations, 0.001, 5, 0, 4, typical",
    "profits, -900, 10, , 2000, typical",
    "claims with refunds, -900, 0, , 4000, expected",
    "changes around zero, -900, 0, , 2000, typical",
    "scores, 0, 5000, , 2000, typical"
  })
  void onlySkewedAmountsGetExpectedValues(
      String what,
      double lowest,
      double median,
      @Nullable Double offset,
      double deviation,
      String answer) {
    TrainingData data =
        ExampleData.amounts(
            new NumberLabel(
                median,
                new NumberLabel.Levels(lowest, 1e5, median, 1500),
                new NumberLabel.Targets(lowest, 1e5, offset, 0, deviation)));

    assertThat(chosen(data, GivenSettings.NONE)).as(what).isEqualTo(answer);
    assertThat(chosen(data, GivenSettings.ofTrials(TaskRequest.ofDataset("data"), Map.of())))
        .as("of a trial, whose model a search labels as the best")
        .isEqualTo(answer);
  }

  private static String chosen(TrainingData data, GivenSettings given) {
    return new ModelChooser(data, new FakeResources())
        .choose(given)
        .hyperparameters()
        .get(HyperparameterCatalog.ANSWER, ModelType.MLP);
  }

  @Test
  void classesHaveNoExpectedValues() {
    TrainingSpec run =
        TaskRequest.ofDataset("data")
            .withAdditional(Map.of("answer", "expected"))
            .toSpec(ModelType.MLP);

    assertThatThrownBy(() -> DatasetCompatibility.check(run, ExampleData.table(500)))
        .hasMessageContaining("answer needs a number");
  }
}
