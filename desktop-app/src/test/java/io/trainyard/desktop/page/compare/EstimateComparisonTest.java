package io.trainyard.desktop.page.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EstimateComparisonTest {
  @Test
  void saysWhichDifferencesAreWithinTheNoise() {
    EstimateComparison comparison = of(run("one", 0.88), run("one", 0.9), run("one", 0.6));

    assertThat(comparison.estimates().get(1)).isEqualTo("90 % (85 to 94)");
    assertThat(comparison.differences())
        .containsExactly("within the noise", "best, within the noise", "clearly worse");
  }

  @Test
  void comparesOnlyRunsOfOneDataset() {
    assertThat(of(run("one", 0.9), run("one", 0.6), run("other", 0.99)).differences())
        .containsExactly("clearly the best", "clearly worse", "–");
  }

  private static EstimateComparison of(RunView... runs) {
    return new EstimateComparison(
        new Translations(Language.ENGLISH), Stream.of(runs).map(Optional::of).toList());
  }

  private static RunView run(String dataset, double accuracy) {
    return SampleRuns.run(
        "a",
        RunState.SUCCEEDED,
        run ->
            run.put("datasetId", dataset)
                .withObject("/result")
                .putPOJO("estimate", Estimate.ofAccuracy(accuracy, 0.5, 200, 200)));
  }
}
