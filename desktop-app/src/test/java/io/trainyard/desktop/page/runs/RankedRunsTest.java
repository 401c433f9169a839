package io.trainyard.desktop.page.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.shared.runs.RunGroup;
import java.util.List;
import org.junit.jupiter.api.Test;

class RankedRunsTest {
  private final RunView folds = run("folds", "one", 0.85, 1200, 0.92);

  @Test
  void theBestOfAGroupIsBestOnTheItemsThatItsRunsShare() {
    assertThat(best(run("trial", "one", 0.9, 200, 0.9), folds)).isEqualTo("folds");
    assertThat(best(run("more folds", "one", 0.9, 1200, 0.9), folds)).isEqualTo("more folds");
  }

  @Test
  void theItemsOfAnotherDatasetDoNotMatter() {
    assertThat(best(run("other", "two", 0.9, 200, 0.9), folds)).isEqualTo("other");
  }

  private static String best(RunView... runs) {
    return new RunGroup("group", List.of(runs), null, false).best().runId();
  }

  private static RunView run(String id, String dataset, double estimate, int items, double tested) {
    return SampleRuns.run(
        id,
        RunState.SUCCEEDED,
        run ->
            run.put("datasetId", dataset)
                .withObject("/result")
                .put("testAccuracy", tested)
                .putPOJO("estimate", Estimate.ofAccuracy(estimate, 0.5, items, items)));
  }
}
