package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.EndedRun;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Origin;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.node.testing.SampleRecords;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds a journal event by event and keeps the resulting run registry. */
public final class RunScenario {
  public static final StreamPosition START = new StreamPosition(0, 0);
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  private RunRegistry registry = RunRegistry.EMPTY;
  private EventDecision decision = new EventDecision.Ignored("no event so far");

  public RunScenario then(JournalEvent event) {
    long offset = registry.offset() + 1;
    JournalReducer.Transition transition =
        JournalReducer.apply(registry, new JournalEntry(offset, NOON.plusSeconds(offset), event));
    registry = transition.registry();
    decision = transition.decision();
    return this;
  }

  public RunRegistry registry() {
    return registry;
  }

  public EventDecision decision() {
    return decision;
  }

  public Run run(String id) {
    return registry.find(id).orElseThrow();
  }

  /** Starts a worker process and returns its owner. */
  public Owner worker(String id) {
    then(new WorkerStarted(id, "http://127.0.0.1:8000", 100 + registry.offset()));
    return new Owner(id, registry.offset());
  }

  public RunScenario submitted(String runId) {
    return then(Submitted.of(runId, spec(), "hash"));
  }

  /** A script that its user has started. */
  public RunScenario tracked(String runId) {
    return then(script(runId, null)).then(new ScriptEvent.ScriptStarted(runId, START, START));
  }

  public static Submitted script(String runId, @Nullable ScriptJob job) {
    ScriptSpec script = new ScriptSpec(List.of("python", "train.py"), "laptop", null, job, null);
    return Submitted.of(runId, new ScriptRunSpec(script, null, List.of(), null), "hash");
  }

  public static ScriptEvent file(String runId, String name, String id, long bytes) {
    return new ScriptEvent.ScriptUpdated(
        runId, null, new ScriptFile(name, id, bytes, null), null, null);
  }

  public static ScriptEvent end(String runId, RunState state, int exitCode) {
    return new ScriptEvent.ScriptEnded(runId, new ScriptEnd(state, null, exitCode), null);
  }

  public RunScenario script(String runId, String person, int gpus) {
    return then(Submitted.of(runId, scriptSpec(person, gpus), "hash"));
  }

  public RunScenario ranks(String runId, String person, RankOptions ranks) {
    ScriptSpec alone = scriptSpec(person, 0).script();
    ScriptSpec script = alone.withJob(Objects.requireNonNull(alone.job()).with(ranks));
    return then(Submitted.of(runId, new ScriptRunSpec(script, null, List.of(), person), "hash"));
  }

  public static ScriptRunSpec scriptSpec(String person, int gpus) {
    ScriptJob job = new ScriptJob("0".repeat(64), null, gpus, null, null, null, null);
    ScriptSpec script = new ScriptSpec(List.of("python", "train.py"), null, null, job, null);
    return new ScriptRunSpec(script, null, List.of(), person);
  }

  public RunScenario opened(String runId, int attempt) {
    return then(new AttemptOpened(runId, attempt, "worker-1", "dataset", null));
  }

  /** A run that was submitted, opened, claimed and started. */
  public RunScenario running(String runId, Owner owner) {
    return submitted(runId).opened(runId, 1).claimed(runId, owner);
  }

  /** Starts the first attempt, which has been opened. */
  public RunScenario claimed(String runId, Owner owner) {
    return then(new Claimed(runId, 1, owner)).then(new Started(runId, 1, owner, 0, START, START));
  }

  /** The part of an export that describes an ended run. */
  public EndedRun ended(String runId, @Nullable String blobId) {
    Run run = run(runId);
    return new EndedRun(
        RunViews.of(run, null, null),
        new Origin("elsewhere", runId, NOON),
        run.submission().requestHash(),
        registry.labelsOf(runId),
        blobId,
        null);
  }

  /** An export of a run that failed in another cluster and left a checkpoint. */
  public static EndedRun failedElsewhere(String runId) {
    RunScenario there = new RunScenario();
    Owner owner = there.worker("worker-7");
    there
        .running(runId, owner)
        .then(
            new CheckpointSaved(runId, 1, owner, new Checkpoint("c", 100, 1, 50, 0.9, null, null)))
        .then(new Failed(runId, 1, owner, RunError.of("DIVERGED", "the loss is NaN"), 60));
    return there.ended(runId, "c");
  }

  public static TrainingSpec spec() {
    return TrainingSpec.of(
        ModelType.MLP, "mnist", Hyperparameters.defaultsOf(ModelType.MLP), null, List.of());
  }

  /** The result of a run whose model is the network after its first epoch of two. */
  public static RunResult resultOfFirstEpoch() {
    return new RunResult(
        "m",
        1,
        1,
        2,
        20,
        0.1,
        0.9,
        0.9,
        0.2,
        List.of(),
        1000,
        new PhaseTimes(0, 1, 0, 0, 0),
        null,
        1,
        null,
        null,
        null,
        List.of(),
        null,
        List.of());
  }

  public static RunResult result() {
    return SampleRecords.runResult(
        "m", 1, 1, 1, 10, 0.1, 0.9, 0.9, 0.2, List.of(), 1000, new PhaseTimes(0, 1, 0, 0, 0));
  }
}
