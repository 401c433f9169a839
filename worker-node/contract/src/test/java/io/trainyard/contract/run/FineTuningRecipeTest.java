package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FineTuningRecipeTest {
  @ParameterizedTest
  @CsvSource({"90, 67, 0.01", "250, 8, 0.002", "10000, 3, 0.002"})
  void onlyWithFewItemsIsTheFirstHeadFullyTrained(int items, int epochs, double rate) {
    Hyperparameters head = FineTuningRecipe.firstHead(HeadDefaults.of(items, 3), items);

    assertThat(head.epochs()).isEqualTo(epochs);
    assertThat(head.learningRate()).isEqualTo(rate);
  }
}
