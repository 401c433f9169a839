package io.trainyard.node.master.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.ModelRemoved;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.RunScenario;
import io.trainyard.store.blob.DroppedCheckpoints;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DroppedCheckpointFinderTest {
  private final RunScenario scenario = new RunScenario();
  private final Owner owner = scenario.worker("worker-1");
  private final DroppedCheckpoints dropped = new DroppedCheckpoints();
  private final DroppedCheckpointFinder finder = new DroppedCheckpointFinder(dropped);
  private Instant now = Instant.parse("2026-01-01T12:00:00Z");

  @BeforeEach
  void startARun() {
    scenario.running("a", owner);
  }

  private void apply(JournalEvent event) {
    scenario.then(event);
    assertThat(scenario.decision().counted()).as("%s counts", event).isTrue();
    finder.applied(
        new JournalEntry(scenario.registry().offset(), now, event),
        scenario.decision(),
        scenario.registry());
  }

  private void save(long... iterations) {
    for (long iteration : iterations) {
      apply(new CheckpointSaved("a", 1, owner, checkpoint(iteration, null)));
    }
  }

  private static Checkpoint checkpoint(long iteration, @Nullable Double accuracy) {
    return new Checkpoint("c" + iteration, 100, 1, iteration, accuracy, null, null);
  }

  @Test
  void findsAllButTheNewestThreeAndTheBest() {
    apply(new CheckpointSaved("a", 1, owner, checkpoint(10, 0.9)));
    save(20, 30, 40, 50, 60);

    assertThat(dropped.ids()).containsExactly("c20", "c30");
  }

  @Test
  void findsThoseAfterTheOneFromWhichAnAttemptResumes() {
    save(10, 20, 30);
    apply(new AttemptLost("a", 1, owner, EndReasons.NO_HEARTBEATS));
    assertThat(dropped.ids()).isEmpty();

    scenario.opened("a", 2);
    apply(new Claimed("a", 2, owner));
    apply(new Started("a", 2, owner, 20, RunScenario.START, RunScenario.START));

    assertThat(dropped.ids()).containsExactly("c30");
  }

  @Test
  void leavesOutWhatAnEndedRunKeptBecauseANewRunOrAnExportMayUseIt() {
    save(10, 20);
    apply(new Failed("a", 1, owner, RunError.of("DIVERGED", "the loss is NaN"), 25));
    apply(new Removed("a"));
    Lineage parent = new Lineage("a", Lineage.Kind.CONTINUE);
    apply(
        new Submitted(
            "b", RunScenario.spec(), "hash", parent, checkpoint(20, null), null, null, null));

    assertThat(dropped.ids()).containsExactly("c10");
  }

  @Test
  void leavesOutTheLastNetworkOfARemovedModel() {
    save(10, 20);
    apply(new Succeeded("a", 1, owner, RunScenario.resultOfFirstEpoch()));
    apply(new ModelRemoved("a", "m"));

    assertThat(dropped.ids()).containsExactly("c10");
  }

  @Test
  void remembersOnlyTheLastHourOfALongJournal() {
    save(10, 20, 30, 40);
    now = now.plus(Duration.ofHours(1));
    save(50);
    assertThat(dropped.ids()).containsExactly("c10", "c20");

    now = now.plusSeconds(1);
    save(60);

    assertThat(dropped.ids()).containsExactly("c20", "c30");
  }

  @Test
  void findsTheFilesThatAScriptHasReplaced() {
    scenario.tracked("s");
    apply(RunScenario.file("s", "best.pt", "1".repeat(64), 1));
    apply(RunScenario.file("s", "last.pt", "2".repeat(64), 1));
    apply(RunScenario.file("s", "last.pt", "2".repeat(64), 1));
    assertThat(dropped.ids()).isEmpty();

    apply(RunScenario.file("s", "last.pt", "3".repeat(64), 1));

    assertThat(dropped.ids()).containsExactly("2".repeat(64));
  }

  @Test
  void keepsTheFileOfAnEarlierAttemptAndFindsARemovedOne() {
    ScriptFile first = new ScriptFile("last.pt", "1".repeat(64), 1, null);
    var steps = new Resumption.Steps(-1, -1);
    var earlier = new Resumption.Earlier(1, List.of(first), steps, List.of());
    scenario.tracked("s");
    apply(RunScenario.file("s", first.name(), first.id(), 1));
    apply(RunScenario.end("s", RunState.FAILED, 1));
    apply(
        new ScriptEvent.ScriptResumed(
            "s",
            (ScriptRunSpec) scenario.run("s").spec(),
            List.of(first),
            new Resumption(1, 0, 0, steps, 0, List.of(earlier), List.of(), null),
            List.of()));

    apply(RunScenario.file("s", first.name(), "2".repeat(64), 1));
    apply(new ScriptEvent.ScriptFilesRemoved("s", List.of(first.name())));

    assertThat(dropped.ids()).containsExactly("2".repeat(64));
  }
}
