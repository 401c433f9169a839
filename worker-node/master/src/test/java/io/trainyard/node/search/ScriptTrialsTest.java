package io.trainyard.node.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.SearchControlled;
import io.trainyard.contract.journal.JournalEvent.SearchEnded;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunBlobIds;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.run.StateExplanation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A search over a script, whose decisions go into a journal in memory. */
class ScriptTrialsTest {
  private final RunScenario journal = new RunScenario();
  private final SearchScenario scenario = new SearchScenario(journal);

  @Test
  void doesNotStopANearlyFinishedTrialForItsFirstValues() {
    scenario.submitted(SearchScenario.scriptSpec(3, null));
    log(5, 5, 5, 5, 5, 5, 5, 5, 5);
    log(1, 2, 3, 4, 5, 6, 7, 8);
    log(1, 2, 3, 4);
    end(1, RunState.SUCCEEDED);

    assertThat(decide(0)).extracting("runId").containsExactly("t3");
  }

  @Test
  void keepsOneTrialInTheQueueAndShowsNoSecret() {
    scenario.submitted(SearchScenario.scriptSpec(5, null));

    decide(2);
    decide(2);

    Run trial = journal.run(scenario.search().trials().getFirst().runId());
    String rate = Objects.requireNonNull(trial.script()).config().get("lr");
    assertThat(scenario.search().trials()).hasSize(1);
    assertThat(trial.spec().asScript().orElseThrow().command()).endsWith("abc", "--lr=" + rate);
    assertThat(Json.text(view())).contains("--lr={lr}").doesNotContain("\"abc");
  }

  @Test
  void keepsTheFolderBeforeItsFirstTrial() {
    scenario.submitted(SearchScenario.scriptSpec(5, null));

    assertThat(RunBlobIds.of(journal.registry())).containsExactly("0".repeat(64));
  }

  @Test
  void stopsAWorseTrialButNeitherATieNorOneWithAllItsValues() {
    scenario.submitted(SearchScenario.scriptSpec(5, 3));
    log(0.5);
    log(0.5);
    log(0.4);
    log(Double.NaN);
    log(0.1, 0.1, 0.1);

    assertThat(decide(0)).extracting("runId").containsExactly("t3", "t4");
  }

  @Test
  void stopsNothingUntilItKnowsTheLengthOfATrial() {
    scenario.submitted(SearchScenario.scriptSpec(2, null));
    log(0.5, 0.6, 0.7);
    log(0.4);
    assertThat(decide(0)).isEmpty();

    end(1, RunState.SUCCEEDED);

    assertThat(decide(0)).singleElement().isInstanceOf(CancelRequested.class);
  }

  @Test
  void theBestTrialHasSucceededWithTheBestFiniteLastValue() {
    scenario.submitted(SearchScenario.scriptSpec(4, 2));
    log(99, 70);
    log(10, 80);
    log(99, Double.POSITIVE_INFINITY);
    log(99, 99);
    IntStream.of(1, 2, 3).forEach(trial -> end(trial, RunState.SUCCEEDED));
    end(4, RunState.FAILED);

    assertThat(decide(0)).containsExactly(new SearchEnded(SearchScenario.SEARCH, "t2", null, null));
    assertThat(view().bestValue()).isEqualTo(80);
    assertThat(view().command())
        .startsWith("trainyard run --queue -- python train.py --token '***'");
  }

  @Test
  void givesUpIfATrialSucceedsWithoutTheMetric() {
    scenario.submitted(SearchScenario.scriptSpec(5, null));
    log();
    log();
    var summary = new ScriptSummary(1, Map.of("val/f1", 0.5), null, List.of());
    journal.then(new ScriptEvent.ScriptUpdated("t1", null, null, summary, null));
    end(1, RunState.SUCCEEDED);

    decide(0);

    assertThat(view().state()).isEqualTo(SearchState.CANCELLED);
    assertThat(view().reason()).contains("\"f1\"", "val/f1");
  }

  @Test
  void givesUpAfterThreeFailuresAlsoWithoutAnActiveTrial() {
    scenario.submitted(SearchScenario.scriptSpec(5, null));
    for (int trial = 1; trial <= 3; trial++) {
      assertThat(decide(0)).isEmpty();
      log();
      end(trial, RunState.FAILED);
    }

    decide(1);

    assertThat(view().state()).isEqualTo(SearchState.CANCELLED);
    assertThat(view().reason()).contains("first 3 trials failed");
    assertThat(view().trials()).hasSize(3);
  }

  @Test
  void aPauseAndTheTimeLimitLetRunningScriptsEnd() {
    scenario.submitted(SearchScenario.scriptSpec(5, null));
    log(0.5);
    scenario.trial();
    journal.then(new SearchControlled(SearchScenario.SEARCH, SearchAction.PAUSE));
    assertThat(decide(1)).isEmpty();

    journal.then(new SearchControlled(SearchScenario.SEARCH, SearchAction.RESUME));
    journal.then(new SearchControlled(SearchScenario.SEARCH, SearchAction.FINISH));

    assertThat(decide(1)).extracting("runId").containsExactly("t2");
  }

  @Test
  void reportsFewValuesOfALongTrialAndItsLastOneOnce() {
    scenario.submitted(SearchScenario.scriptSpec(1, null));

    log(IntStream.rangeClosed(1, 100_001).asDoubleStream().toArray());

    assertThat(scenario.search().trials().getFirst().reports()).hasSizeBetween(100, 130);
    assertThat(view().trials().getFirst().value()).isEqualTo(100_001);
  }

  /** Starts the next trial, which logs these values in one batch. */
  private void log(double... values) {
    Run run = journal.run(scenario.runningTrial().search().trials().getLast().runId());
    List<ScriptPoint> points =
        IntStream.range(0, values.length)
            .mapToObj(step -> new ScriptPoint(step, 0, Map.of("f1", values[step])))
            .toList();
    TrialMeasures.of(journal.registry(), run, new SeriesSample(), points, true)
        .forEach(journal::then);
    assertThat(TrialMeasures.of(journal.registry(), run, new SeriesSample(), points, true))
        .as("a repeated batch")
        .isEmpty();
  }

  private void end(int trial, RunState state) {
    journal.then(RunScenario.end("t" + trial, state, state == RunState.SUCCEEDED ? 0 : 1));
  }

  private List<JournalEvent> decide(int freeSlots) {
    var capacity = new SearchPlan.Capacity(() -> freeSlots, () -> freeSlots, List.of());
    List<JournalEvent> events =
        new SearchPlan(journal.registry(), capacity).events(Instant.EPOCH, _ -> false);
    events.forEach(journal::then);
    return events;
  }

  private SearchView view() {
    return SearchViews.full(
        scenario.search(), journal.registry(), (run, _) -> StateExplanation.of(run), Instant.EPOCH);
  }
}
