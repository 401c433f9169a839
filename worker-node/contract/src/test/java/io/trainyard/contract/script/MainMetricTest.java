package io.trainyard.contract.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.internal.series.LoggedNames;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MainMetricTest {
  @ParameterizedTest
  @CsvSource({
    "eval/runtime eval/samples_per_second eval/loss train/loss, eval/loss",
    "test/f1 val/loss val/f1, val/f1",
    "val/f1 val_acc, val_acc",
    "train/loss val/rmse val/seconds, val/rmse"
  })
  void aQualityOnValidationItemsComesFirst(String names, String main) {
    assertThat(LoggedNames.main(List.of(names.split(" ")))).contains(main);
  }

  @Test
  void aDurationIsNoQuality() {
    assertThat(LoggedNames.isQuality("eval/runtime")).isFalse();
  }

  @Test
  void withoutAFiniteAccuracyTheValidationLossIsTheScore() {
    var latest = Map.of("loss", 1.0, "val/loss", 2.0, "val/acc", Double.NaN);

    assertThat(new ScriptSummary(1, latest, "loss", List.of()).scoreName()).isEqualTo("val/loss");
  }
}
