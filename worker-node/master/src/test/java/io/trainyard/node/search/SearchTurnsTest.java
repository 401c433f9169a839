package io.trainyard.node.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunScenario;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the searches and runs of several people share the workers. */
class SearchTurnsTest {
  private final RunScenario journal = new RunScenario();
  private final SearchScenario alice =
      new SearchScenario(journal).submitted(searchOf("alice", "tune"));

  @Test
  void aTrialYieldsOnlyASlotBeyondItsShareWhateverThePriorities() {
    alice.runningTrial();
    submit("bob", "b1", 100);
    submit("bob", "b2", 100);
    assertThat(plan(0)).noneMatch(JournalEvent.PauseRequested.class::isInstance);

    alice.runningTrial();

    assertThat(plan(0))
        .filteredOn(JournalEvent.PauseRequested.class::isInstance)
        .containsExactly(new JournalEvent.PauseRequested("t2", "makes room for run b1"));
  }

  @Test
  void aSearchQueuesOneTrialBesideAnothersWaitingRuns() {
    submit("bob", "b1", 0);
    List<JournalEvent> events = plan(-1);
    events.forEach(journal::then);

    assertThat(events).hasSize(1);
    assertThat(journal.registry().trialRuns(alice.search()))
        .extracting(Run::person)
        .containsExactly("alice");
    assertThat(plan(-2)).isEmpty();
  }

  @Test
  void aFreeWorkerGoesToTheSearchOfWhoeverHasWaitedLongest() {
    journal.then(new JournalEvent.SearchSubmitted("of-bob", searchOf("bob", "tune"), "hash", null));
    alice.runningTrial().succeeded(1, 0.9);

    assertThat(plan(1))
        .singleElement()
        .isInstanceOfSatisfying(
            JournalEvent.Submitted.class,
            trial -> assertThat(trial.spec().submittedBy()).isEqualTo("bob"));
  }

  @Test
  void theLabelOfASearchNamesItsOwnerAndIsNotTakenFromAnother() {
    assertThat(BestModelLabel.of(alice.search(), journal.registry())).contains("best-tune-alice");

    journal
        .running("of-host", alice.owner)
        .then(new JournalEvent.Succeeded("of-host", 1, alice.owner, RunScenario.result()))
        .then(new JournalEvent.ModelLabelled("of-host", "best-tune-alice"));

    assertThat(BestModelLabel.of(alice.search(), journal.registry())).isEmpty();
  }

  private static SearchSpec searchOf(String person, String name) {
    SearchSpec spec = SearchScenario.spec(SearchMethod.RANDOM, 5);
    return new SearchSpec(
        spec.method(),
        spec.space(),
        5,
        null,
        spec.run().withName(name).by(person),
        null,
        spec.priority(),
        null,
        null);
  }

  private void submit(String person, String id, int priority) {
    journal.then(
        new JournalEvent.Submitted(
            id, RunScenario.spec().by(person), "hash", null, null, priority, null, null));
  }

  private List<JournalEvent> plan(int free) {
    List<Run> waiting =
        journal.registry().queuedIds().stream()
            .map(journal::run)
            .filter(run -> run.submission().trial() == null)
            .toList();
    return new SearchPlan(journal.registry(), new SearchPlan.Capacity(() -> free, () -> 0, waiting))
        .events(Instant.EPOCH, run -> false);
  }
}
