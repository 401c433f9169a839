package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.SteerRequested;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.team.Person;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptRulesTest {
  private static final String FIRST = "1".repeat(64);
  private static final String SECOND = "2".repeat(64);

  private final RunScenario scenario = new RunScenario().tracked("a");

  @Test
  void aTrackedScriptRunsWithoutAWorkerOrATurn() {
    assertThat(scenario.run("a").state()).isEqualTo(RunState.RUNNING);
    assertThat(scenario.run("a").worker()).isNull();
    assertThat(scenario.registry().queued().size()).isZero();
    assertThat(scenario.registry().dispatched()).isEmpty();
    assertThat(scenario.registry().queued().lastTurn(Person.HOST)).isEqualTo(-1);
  }

  @Test
  void theFirstEndCounts() {
    scenario
        .then(RunScenario.end("a", RunState.FAILED, 3))
        .then(RunScenario.end("a", RunState.SUCCEEDED, 0));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.FAILED);
    assertThat(scenario.run("a").reason()).contains("exit code 3");
  }

  @Test
  void aCancelEndsItAtOnce() {
    scenario.then(new CancelRequested("a", null, null));

    assertThat(scenario.run("a").state()).isEqualTo(RunState.CANCELLED);
    assertThat(scenario.run("a").counting().metric(1, 1_000)).isTrue();
  }

  @Test
  void aQueuedScriptWhoseEndNeverArrivesIsNotStartedAgain() {
    Owner owner = scenario.worker("worker-1");
    for (String run : List.of("silent", "shutDown", "cancelled")) {
      scenario
          .script(run, "alice", 0)
          .opened(run, 1)
          .claimed(run, owner)
          .then(new PauseRequested(run, null));
    }

    scenario
        .then(new AttemptFailed("silent", 1, owner, RunError.of(EndReasons.INTERNAL, "stopped"), 0))
        .then(new HandedOver("shutDown", 1, owner, EndReasons.SHUTDOWN, 0))
        .then(new CancelRequested("cancelled", null, null))
        .then(new HandedOver("cancelled", 1, owner, EndReasons.CANCEL, 0));

    assertThat(scenario.run("silent").state()).isEqualTo(RunState.FAILED);
    assertThat(scenario.run("shutDown").state()).isEqualTo(RunState.FAILED);
    assertThat(scenario.run("cancelled").state()).isEqualTo(RunState.CANCELLED);
    assertThat(scenario.registry().dispatched()).isEmpty();
  }

  @Test
  void aTrialThatItsSearchHasStoppedKeepsTheReason() {
    Owner owner = scenario.worker("worker-1");
    var why = new TrialEndReason.WorseScript("loss", 2.5, 1);

    scenario
        .script("trial", "alice", 0)
        .opened("trial", 1)
        .then(new JournalEvent.Claimed("trial", 1, owner))
        .then(new JournalEvent.Started("trial", 1, owner, 0, RunScenario.START, RunScenario.START))
        .then(new CancelRequested("trial", why.sentence(), why.coded()))
        .then(RunScenario.end("trial", RunState.CANCELLED, 143));

    assertThat(RunViews.of(scenario.run("trial"), null, null).codedReason()).isEqualTo(why.coded());
  }

  @Test
  void itCanBeNeitherPausedNorSteered() {
    assertThat(scenario.then(new PauseRequested("a", null)).decision())
        .isInstanceOf(EventDecision.Rejected.class);
    assertThat(scenario.then(new SteerRequested("a", SteerKey.EPOCHS, 5)).decision())
        .isInstanceOf(EventDecision.Rejected.class);
  }

  @Test
  void anotherRunTakesNoEventOfAScript() {
    scenario
        .running("b", scenario.worker("worker-1"))
        .then(RunScenario.end("b", RunState.SUCCEEDED, 0));

    assertThat(scenario.run("b").state()).isEqualTo(RunState.RUNNING);
  }

  @Test
  void aFileIsNeededUntilItIsReplacedOrItsLastRunIsRemoved() {
    scenario
        .tracked("b")
        .then(RunScenario.file("a", "w.pt", FIRST, 1))
        .then(RunScenario.file("b", "w.pt", SECOND, 1));
    scenario
        .then(RunScenario.end("a", RunState.SUCCEEDED, 0))
        .then(RunScenario.end("b", RunState.SUCCEEDED, 0));
    assertThat(RunBlobIds.of(scenario.registry())).containsOnly(FIRST, SECOND);

    scenario.then(RunScenario.file("a", "w.pt", SECOND, 1)).then(new Removed("b"));
    assertThat(RunBlobIds.of(scenario.registry())).containsOnly(SECOND);

    assertThat(RunBlobIds.of(scenario.then(new Removed("a")).registry())).isEmpty();
  }

  @Test
  void aFullRunCanOnlyReplaceFiles() {
    for (int i = 0; i < ScriptLimits.MAX_FILES; i++) {
      scenario.then(RunScenario.file("a", "file-" + i, FIRST, 1));
    }

    assertThat(scenario.then(RunScenario.file("a", "more", FIRST, 1)).decision().counted())
        .isFalse();
    assertThat(scenario.then(RunScenario.file("a", "file-0", SECOND, 1)).decision().counted())
        .isTrue();
  }

  @Test
  void aWorkerThatStartsAfterTheEndIgnoresLateFiles() {
    scenario.then(RunScenario.end("a", RunState.SUCCEEDED, 0));
    assertThat(scenario.registry().firstNeededOffset()).isGreaterThan(scenario.registry().offset());

    assertThat(new RunScenario().then(RunScenario.file("a", "w.pt", FIRST, 1)).registry().runs())
        .isEmpty();
  }

  @Test
  void anImportedScriptLosesItsJob() {
    scenario
        .then(RunScenario.script("q", new ScriptJob(FIRST, SECOND, 1, null, null, null, null)))
        .then(new CancelRequested("q", null, null));
    assertThat(RunBlobIds.of(scenario.registry())).containsOnly(FIRST, SECOND);

    RunScenario here = new RunScenario().then(new Imported("q", null, scenario.ended("q", null)));

    assertThat(here.run("q").isTracked()).isTrue();
    assertThat(RunBlobIds.of(here.registry())).isEmpty();
  }
}
