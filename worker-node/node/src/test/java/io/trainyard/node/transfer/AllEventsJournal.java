package io.trainyard.node.transfer;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.Annotated;
import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.ClaimExpired;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Declined;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.journal.JournalEvent.ModelLabelled;
import io.trainyard.contract.journal.JournalEvent.ModelRemoved;
import io.trainyard.contract.journal.JournalEvent.ModelUnlabelled;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.PriorityChanged;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.SearchControlled;
import io.trainyard.contract.journal.JournalEvent.SearchEnded;
import io.trainyard.contract.journal.JournalEvent.SearchRemoved;
import io.trainyard.contract.journal.JournalEvent.SearchSubmitted;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.SteerApplied;
import io.trainyard.contract.journal.JournalEvent.SteerRequested;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.JournalEvent.TrialReported;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.search.Trial;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.search.SearchScenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A journal in which each kind of event counts at least once. */
public final class AllEventsJournal {
  private final List<JournalEvent> events = new ArrayList<>();
  private final Owner owner;

  private AllEventsJournal() {
    events.add(new WorkerStarted("worker-1", "http://127.0.0.1:8000", 4711));
    owner = new Owner("worker-1", 0);
  }

  public static List<JournalEvent> events() {
    AllEventsJournal journal = new AllEventsJournal();
    journal.aRunWithManyAttempts();
    journal.requests();
    journal.endings();
    journal.aSearch();
    journal.aScript();
    return journal.events;
  }

  private void then(JournalEvent... more) {
    events.addAll(List.of(more));
  }

  private void aRunWithManyAttempts() {
    then(Submitted.of("a", RunScenario.spec(), "hash-a"));
    then(
        new AttemptOpened("a", 1, "worker-1", "dataset", null),
        new Declined("a", 1, owner, "is busy"));
    then(new AttemptOpened("a", 2, "worker-1", "dataset", null), new ClaimExpired("a", 2));
    started("a", 3, 0);
    long request = events.size();
    then(
        new SteerRequested("a", SteerKey.LEARNING_RATE, 0.01),
        new SteerApplied("a", 3, owner, request, 40),
        new CheckpointSaved("a", 3, owner, new Checkpoint("c1", 100, 1, 50, 0.9, null, null)),
        new AttemptFailed("a", 3, owner, RunError.of("IO", "the disk broke"), 70));
    started("a", 4, 50);
    then(new HandedOver("a", 4, owner, EndReasons.SHUTDOWN, 80));
    started("a", 5, 50);
    then(new AttemptLost("a", 5, owner, EndReasons.NO_HEARTBEATS));
    started("a", 6, 50);
    then(new Succeeded("a", 6, owner, RunScenario.result()));
  }

  private void started(String run, int attempt, long from) {
    then(
        new AttemptOpened(run, attempt, "worker-1", "dataset", null),
        new Claimed(run, attempt, owner),
        new Started(run, attempt, owner, from, RunScenario.START, RunScenario.START));
  }

  private void requests() {
    then(
        new Submitted(
            "b",
            RunScenario.spec(),
            "hash-b",
            new Lineage("a", Lineage.Kind.CONTINUE),
            new Checkpoint("m", 1, 1, 10, null, null, null),
            3,
            null,
            null),
        new PauseRequested("b", null),
        new ResumeRequested("b", null),
        new PriorityChanged("b", 7),
        new Annotated("b", "name", List.of("tag"), "two\nlines", false, null, null, null),
        Submitted.of("gone", RunScenario.spec(), "hash-gone"),
        new CancelRequested("gone", null, null),
        new Removed("gone"),
        Submitted.of("cancelled", RunScenario.spec(), "hash-c"),
        new CancelRequested("cancelled", null, null),
        Submitted.of("paused", RunScenario.spec(), "hash-p"),
        new PauseRequested("paused", null));
  }

  private void aSearch() {
    SearchSpec spec =
        new SearchSpec(
            SearchMethod.RANDOM,
            Map.of("dropout", "0,0.5"),
            1,
            null,
            RunScenario.spec(),
            "dataset",
            -100,
            null,
            null);
    then(
        new SearchSubmitted("s", spec, "hash-s", null),
        new Submitted(
            "trial", RunScenario.spec(), "hash-s", null, null, -100, new Trial("s", 1), null));
    started("trial", 1, 0);
    then(
        new TrialReported("trial", 1, owner, 1, 0.9, 0.3, null),
        new Succeeded("trial", 1, owner, RunScenario.result()),
        new SearchControlled("s", SearchAction.PAUSE),
        new SearchEnded("s", "trial", "best-digits", null),
        new SearchSubmitted("gone search", spec, "hash-gone", null),
        new SearchControlled("gone search", SearchAction.CANCEL),
        new SearchEnded("gone search", null, null, null),
        new SearchRemoved("gone search"));
    Trial first = new Trial("script search", 1);
    then(
        new SearchSubmitted(first.searchId(), SearchScenario.scriptSpec(1, 9), "hash-t", null),
        new Submitted(
            "script trial",
            RunScenario.scriptSpec("host", 0),
            "hash-t",
            null,
            null,
            -100,
            first,
            null),
        new JournalEvent.TrialMeasured(first.searchId(), 1, 1, 0.5),
        new CancelRequested("script trial", null, null),
        new SearchEnded(first.searchId(), null, null, null));
  }

  private void aScript() {
    then(
        RunScenario.script("script", null),
        new ScriptEvent.ScriptStarted("script", RunScenario.START, RunScenario.START),
        new ScriptEvent.ScriptUpdated(
            "script",
            Map.of("lr", "0.1"),
            null,
            new ScriptSummary(7, Map.of("loss", 0.5), "loss", List.of()),
            null),
        RunScenario.file("script", "weights.pt", "f".repeat(64), 100),
        RunScenario.file("script", "old.pt", "e".repeat(64), 100),
        new ScriptEvent.ScriptFilesRemoved("script", List.of("old.pt")),
        RunScenario.end("script", RunState.FAILED, 1),
        new ScriptEvent.ScriptResumed(
            "script",
            (ScriptRunSpec) RunScenario.script("script", null).spec(),
            List.of(new ScriptFile("weights.pt", "f".repeat(64), 100, null)),
            new Resumption(
                1, 0, 1, new Resumption.Steps(-1, 7), 900, List.of(), List.of("key"), "w"),
            List.of()),
        RunScenario.end("script", RunState.SUCCEEDED, 0));
  }

  private void endings() {
    then(Submitted.of("failed", RunScenario.spec(), "hash-f"));
    started("failed", 1, 0);
    then(new Failed("failed", 1, owner, RunError.of("DIVERGED", "the loss is NaN"), 7));
    then(Submitted.of("d", RunScenario.spec(), "hash-d"));
    started("d", 1, 0);
    then(
        new Succeeded("d", 1, owner, RunScenario.result()),
        new ModelLabelled("d", "best"),
        new ModelLabelled("a", "production"),
        new ModelUnlabelled("d", "best"),
        new ModelRemoved("d", "m"),
        new Imported("imported", null, RunScenario.failedElsewhere("there")));
  }
}
