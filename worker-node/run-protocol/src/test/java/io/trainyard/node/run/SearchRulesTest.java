package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.SearchControlled;
import io.trainyard.contract.journal.JournalEvent.SearchEnded;
import io.trainyard.contract.journal.JournalEvent.SearchRemoved;
import io.trainyard.contract.journal.JournalEvent.SearchSubmitted;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.search.Trial;
import io.trainyard.node.run.Search.Phase;
import io.trainyard.node.search.SearchScenario;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SearchRulesTest {
  private static final String SEARCH = SearchScenario.SEARCH;

  private final RunScenario journal = new RunScenario();
  private final SearchScenario scenario =
      new SearchScenario(journal).submitted(SearchScenario.spec(SearchMethod.ASHA, 2));

  @Test
  void aTrialCountsOnlyIfItIsTheNextOfARunningSearch() {
    submit("a", 2);
    assertThat(journal.decision().counted()).isFalse();
    submit("a", 1);
    assertThat(journal.decision().counted()).isTrue();
    submit("b", 1);
    assertThat(journal.decision().counted()).as("another master was first").isFalse();

    control(SearchAction.PAUSE);
    submit("b", 2);

    assertThat(journal.decision().counted()).isFalse();
    assertThat(journal.registry().runs()).containsOnlyKeys("a");
  }

  @Test
  void allTrialsUseTheDatasetThatTheSearchHasFound() {
    SearchSpec spec = SearchScenario.spec(SearchMethod.RANDOM, 1);
    journal.then(
        new SearchSubmitted(
            "other",
            new SearchSpec(
                SearchMethod.RANDOM, spec.space(), 1, null, spec.run(), "id", 0, null, null),
            "hash",
            null));
    journal.then(
        new Submitted(
            "a", RunScenario.spec(), "hash", null, null, null, new Trial("other", 1), null));

    assertThat(journal.run("a").datasetId()).isEqualTo("id");
  }

  @Test
  void onlyTheFirstReportOfAnEpochCounts() {
    scenario.runningTrial().reported(1, 1, 0.5).reported(1, 2, 0.6);
    scenario.reported(1, 1, 0.9).reported(1, 2, 0.9);

    assertThat(scenario.search().trials().get(0).reports())
        .extracting(report -> report.score().value())
        .containsExactly(0.5, 0.6);
  }

  @Test
  void aReportOfARunThatIsNoTrialDoesNotCount() {
    journal.running("a", scenario.owner);
    journal.then(
        new io.trainyard.contract.journal.JournalEvent.TrialReported(
            "a", 1, scenario.owner, 1, 0.5, 1, null));

    assertThat(journal.decision()).isEqualTo(new EventDecision.Ignored("the run is not a trial"));
  }

  @Test
  void theReasonWhyASearchStopsATrialStaysAtTheEnd() {
    scenario.runningTrial();
    journal.then(new CancelRequested("t1", "was stopped by its search", null));
    assertThat(journal.run("t1").reason()).isEqualTo("is being cancelled");
    journal.then(new HandedOver("t1", 1, scenario.owner, EndReasons.CANCEL, 10));

    assertThat(journal.run("t1").state()).isEqualTo(RunState.CANCELLED);
    assertThat(journal.run("t1").reason()).isEqualTo("was stopped by its search");
  }

  @Test
  void aSearchResumesOnlyTrialsThatItHasPaused() {
    scenario.runningTrial();
    journal.then(new PauseRequested("t1", null));
    journal.then(new PauseRequested("t1", "is paused with its search"));
    journal.then(new HandedOver("t1", 1, scenario.owner, EndReasons.PAUSE, 10));
    journal.then(new ResumeRequested("t1", "a worker is free"));
    assertThat(journal.run("t1").state()).as("paused by a user").isEqualTo(RunState.PAUSED);

    journal.then(new ResumeRequested("t1", null)).then(new PauseRequested("t1", "makes room"));
    assertThat(journal.run("t1").reason()).isEqualTo("makes room");
    journal.then(new ResumeRequested("t1", "a worker is free"));

    assertThat(journal.run("t1").state()).isEqualTo(RunState.QUEUED);
  }

  @Test
  void pausesDoNotCountAsTheTimeOfASearch() {
    control(SearchAction.PAUSE);
    journal.worker("worker-2");
    journal.worker("worker-3");
    control(SearchAction.RESUME);

    Search search = scenario.search();
    assertThat(search.phase()).isEqualTo(Phase.RUNNING);
    assertThat(search.activeTime().until(search.submittedAt().plusSeconds(10)))
        .as("paused for 3 s, as each event takes 1 s")
        .isEqualTo(Duration.ofSeconds(7));
  }

  @Test
  void aSearchEndsOnceAllTrialsHaveEndedAndItsBestModelGetsTheLabel() {
    SearchEnded end = new SearchEnded(SEARCH, "t2", "best-digits", null);
    scenario.runningTrial().succeeded(1, 0.8).runningTrial();
    journal.then(end);
    assertThat(journal.decision().counted()).isFalse();

    scenario.succeeded(2, 0.9);
    journal.then(new Removed("t1")).then(end);

    assertThat(journal.decision().counted()).isTrue();
    assertThat(journal.registry().labelsOf("t2")).containsExactly("best-digits");
    assertThat(journal.registry().searches().active()).isEmpty();
    control(SearchAction.CANCEL);
    assertThat(journal.decision()).isEqualTo(new EventDecision.Ignored("the search has ended"));
  }

  @Test
  void aRemovedSearchLeavesItsTrialsAsOrdinaryRunsAndItsIdTaken() {
    SearchRemoved removed = new SearchRemoved(SEARCH);
    scenario.runningTrial().succeeded(1, 0.8).runningTrial().succeeded(2, 0.9);
    journal.then(removed);
    assertThat(journal.decision())
        .isEqualTo(new EventDecision.Ignored("only a search that has ended can be removed"));

    journal.then(new SearchEnded(SEARCH, "t2", "best", null)).then(new Removed("t1")).then(removed);

    assertThat(journal.decision().counted()).isTrue();
    assertThat(journal.registry().searches().newestFirst()).isEmpty();
    assertThat(journal.run("t2").submission().trial()).isNull();
    assertThat(journal.registry().labelsOf("t2")).containsExactly("best");
    journal.then(
        new SearchSubmitted(SEARCH, SearchScenario.spec(SearchMethod.RANDOM, 5), "hash", null));
    assertThat(journal.decision()).isEqualTo(new EventDecision.Ignored("the search id is taken"));
  }

  @Test
  void theSameSearchIdCountsOnce() {
    journal.then(
        new SearchSubmitted(SEARCH, SearchScenario.spec(SearchMethod.RANDOM, 5), "other", null));

    assertThat(journal.decision().counted()).isFalse();
    assertThat(scenario.search().spec().runs()).isEqualTo(2);
  }

  private void control(SearchAction action) {
    journal.then(new SearchControlled(SEARCH, action));
  }

  private void submit(String runId, int number) {
    journal.then(
        new Submitted(
            runId, RunScenario.spec(), "hash", null, null, null, new Trial(SEARCH, number), null));
  }
}
