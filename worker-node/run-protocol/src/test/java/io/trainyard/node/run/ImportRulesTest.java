package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.journal.JournalEvent.ModelLabelled;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.EndedRun;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.Counting;
import org.junit.jupiter.api.Test;

class ImportRulesTest {
  private final RunScenario here = new RunScenario();

  private static EndedRun succeeded(String... labels) {
    RunScenario there = new RunScenario();
    Owner owner = there.worker("worker-7");
    there.running("a", owner).then(new Succeeded("a", 1, owner, RunScenario.result()));
    for (String label : labels) {
      there.then(new ModelLabelled("a", label));
    }
    return there.ended("a", "m");
  }

  @Test
  void importedRunAppearsAsItEnded() {
    EndedRun run = succeeded("production");

    here.then(new Imported("a", null, run));

    assertThat(here.decision().counted()).isTrue();
    RunView view = RunViews.of(here.run("a"), null, null);
    assertThat(view.result()).isEqualTo(run.view().result());
    assertThat(view.since()).isEqualTo(run.view().since());
    assertThat(view.submittedAt()).isEqualTo(run.view().submittedAt());
    assertThat(view.origin()).isEqualTo(run.origin());
    assertThat(view.attempts()).hasSize(1);
    assertThat(view.attempts().get(0).outcome()).isEqualTo("SUCCEEDED");
    assertThat(view.attempts().get(0).resumedFrom()).isZero();
    assertThat(view.attempts().get(0).metrics()).as("a position in another cluster").isNull();
    assertThat(here.run("a").hasModel()).isTrue();
    assertThat(here.run("a").counting()).isEqualTo(Counting.EVERYTHING);
    assertThat(here.registry().labelsOf("a")).containsExactly("production");
    assertThat(RunBlobIds.of(here.registry())).containsExactly("m");
  }

  @Test
  void importedModelKeepsItsThreshold() {
    EndedRun run = succeeded();

    here.then(
        new Imported(
            "a", null, new EndedRun(run.view(), run.origin(), "hash", run.labels(), "m", 0.3)));

    assertThat(here.run("a").annotations().threshold()).isEqualTo(0.3);
  }

  @Test
  void onlyANewRunIdIsImported() {
    here.submitted("a");
    here.then(new Imported("a", null, succeeded()));
    assertThat(here.decision()).isEqualTo(new EventDecision.Ignored("the run id is taken"));
    assertThat(here.run("a").phase()).isInstanceOf(RunPhase.Queued.class);

    here.then(new CancelRequested("a", null, null)).then(new Removed("a"));
    here.then(new Imported("a", null, succeeded()));
    assertThat(here.decision()).isEqualTo(new EventDecision.Ignored("the run id is taken"));

    here.then(new Imported("b", new Lineage("a", Lineage.Kind.CLONE), succeeded()));
    assertThat(here.decision().counted()).isTrue();
    assertThat(here.run("b").submission().parent()).isEqualTo(new Lineage("a", Lineage.Kind.CLONE));
    here.then(new Imported("b", null, succeeded()));
    assertThat(here.decision().counted()).isFalse();
  }

  @Test
  void runThatHasNotEndedIsNotImported() {
    RunScenario there = new RunScenario().submitted("a");

    here.then(new Imported("a", null, there.ended("a", null)));

    assertThat(here.decision()).isInstanceOf(EventDecision.Ignored.class);
    assertThat(here.registry().runs()).isEmpty();
  }

  @Test
  void importedModelGetsNoLabelOfAnotherModel() {
    Owner owner = here.worker("worker-1");
    here.running("own", owner).then(new Succeeded("own", 1, owner, RunScenario.result()));
    here.then(new ModelLabelled("own", "production"));

    here.then(new Imported("a", null, succeeded("production", "best")));

    assertThat(here.registry().labelsOf("own")).containsExactly("production");
    assertThat(here.registry().labelsOf("a")).containsExactly("best");
  }

  @Test
  void modelThatIsMissingInTheExportDoesNotExist() {
    EndedRun whole = succeeded("best");

    here.then(
        new Imported(
            "a",
            null,
            new EndedRun(whole.view(), whole.origin(), "hash", whole.labels(), null, null)));

    assertThat(here.run("a").hasModel()).isFalse();
    assertThat(here.registry().labels()).isEmpty();
    assertThat(RunBlobIds.of(here.registry())).isEmpty();
  }

  @Test
  void failedImportedRunCanContinueFromItsCheckpoint() {
    here.then(new Imported("b", null, RunScenario.failedElsewhere("b")));

    assertThat(here.run("b").resumeCheckpoint()).isPresent();
    assertThat(here.run("b").phase()).isInstanceOf(RunPhase.Failed.class);
    assertThat(RunBlobIds.of(here.registry())).containsExactly("c");
  }

  @Test
  void heldOutAnswersAreKeptWhereTheyWereStoredAndAreNotImported() {
    RunScenario there = new RunScenario();
    Owner owner = there.worker("worker-7");
    there
        .running("a", owner)
        .then(new Succeeded("a", 1, owner, RunScenario.result().withAnswers("h")));

    here.then(new Imported("a", null, there.ended("a", "m")));

    assertThat(RunBlobIds.of(there.registry())).containsExactlyInAnyOrder("m", "h");
    assertThat(RunBlobIds.of(here.registry())).containsExactly("m");
  }
}
