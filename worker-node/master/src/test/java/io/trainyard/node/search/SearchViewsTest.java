package io.trainyard.node.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchView;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.run.StateExplanation;
import io.trainyard.node.testing.SampleRecords;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SearchViewsTest {

  private final SearchScenario scenario = new SearchScenario(new RunScenario());

  @Test
  void namesTheTrialsThatCannotBeToldFromTheBest() {
    scenario.submitted(SearchScenario.spec(SearchMethod.RANDOM, 4));
    succeeded(1, 88);
    succeeded(2, 91);
    succeeded(3, 60);
    scenario.runningTrial();

    SearchView view =
        SearchViews.full(
            scenario.search(),
            scenario.journal.registry(),
            (run, all) -> StateExplanation.of(run),
            Instant.EPOCH);

    assertThat(view.bestRunId()).isEqualTo("t2");
    assertThat(view.withinNoise()).containsExactly(1);
  }

  private void succeeded(int trial, int percent) {
    List<List<Integer>> confusion =
        List.of(List.of(percent, 100 - percent), List.of(100 - percent, percent));
    RunResult result =
        SampleRecords.runResult(
            "m" + trial,
            1,
            1,
            9,
            90,
            0.1,
            percent / 100.0,
            percent / 100.0,
            0.2,
            confusion,
            1000,
            new PhaseTimes(0, 1, 0, 0, 0));
    scenario
        .runningTrial()
        .journal
        .then(new JournalEvent.Succeeded("t" + trial, 1, scenario.owner, result));
  }
}
