package io.trainyard.node.master.assignment;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.master.WorkerRegistry;
import io.trainyard.node.master.assessment.ImprovementFinder;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.StateExplanation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Tells why queued runs wait, for the dispatcher and for users. Safe for use by any thread. */
public record WaitReasons(
    DatasetReadiness datasets,
    WeightsReadiness weights,
    WorkerRegistry workers,
    RetryBackoff retryBackoff,
    BooleanSupplier workerIsStarting) {

  /**
   * Returns whether the master is asking a store about the run's dataset or weights, which takes a
   * moment.
   */
  boolean isBeingLookedUp(Run run) {
    DatasetReadiness.Answer dataset =
        run.datasetId() == null && run.spec() instanceof TrainingSpec training
            ? datasets.lookUp(training.dataset())
            : null;
    return dataset instanceof DatasetReadiness.Answer.Confirming
        || (dataset instanceof DatasetReadiness.Answer.Pending pending
            && is(pending.reason(), ReasonCode.DATASET_LOOKUP))
        || (weightsOf(run) instanceof WeightsReadiness.Answer.Pending asked
            && is(asked.reason(), ReasonCode.WEIGHTS_LOOKUP));
  }

  private static boolean is(StateExplanation reason, ReasonCode code) {
    return reason.coded() != null && reason.coded().code().equals(code.name());
  }

  /** Returns the dataset of a run that may start now; empty if it has to wait. */
  Optional<String> readyDataset(Run run) {
    if (!retryBackoff.remaining(run).isZero()
        || weightsOf(run) instanceof WeightsReadiness.Answer.Pending) {
      return Optional.empty();
    }
    if (run.isScript()) {
      return Optional.of(ScriptPlaces.NO_DATASET);
    }
    if (run.datasetId() != null) {
      // Only a look-up finds the earlier versions, with whose models the run is compared.
      String ref = run.training().dataset();
      boolean unknown =
          (ref.contains("@") || ref.equals(run.datasetId()))
              && datasets.lookUp(run.datasetId()) instanceof DatasetReadiness.Answer.Pending;
      return unknown ? Optional.empty() : Optional.of(run.datasetId());
    }
    return datasets.lookUp(run.training().dataset()) instanceof DatasetReadiness.Answer.Ready ready
        ? Optional.of(ready.idAt(run.submission().submittedAt()))
        : Optional.empty();
  }

  /** The estimate of the model that a run on a later version of a dataset is compared with. */
  Optional<Estimate> earlierEstimate(Run run, String datasetId, RunRegistry registry) {
    List<String> versions = run.isScript() ? List.of() : datasets.earlierVersions(datasetId);
    return versions.isEmpty()
        ? Optional.empty()
        : ImprovementFinder.earlierRun(registry, run, versions)
            .map(Run::result)
            .map(RunResult::estimate);
  }

  /** Why a run that may start has to fail at once; empty if it can train. */
  Optional<RunError> failure(Run run) {
    return weightsOf(run) instanceof WeightsReadiness.Answer.Failed failed
        ? Optional.of(failed.error())
        : Optional.empty();
  }

  private WeightsReadiness.Answer weightsOf(Run run) {
    return run.spec()
        .encoder()
        .map(encoder -> weights.lookUp(run.id(), encoder))
        .orElseGet(WeightsReadiness.Answer.Ready::new);
  }

  public StateExplanation explain(Run run, RunRegistry registry) {
    Duration delay = retryBackoff.remaining(run);
    if (!delay.isZero()) {
      long seconds = delay.plusMillis(999).toSeconds();
      return new StateExplanation(
          "retries in " + seconds + " s; " + run.reason(),
          CodedReason.of(ReasonCode.RETRY, seconds, run.attemptNumber()));
    }
    if (run.isScript()) {
      return explainSlots(run, registry);
    }
    if (run.datasetId() == null) {
      DatasetReadiness.Answer answer = datasets.lookUp(run.training().dataset());
      if (answer instanceof DatasetReadiness.Answer.Pending pending) {
        return pending.reason();
      }
      if (answer instanceof DatasetReadiness.Answer.Missing missing) {
        return missing.reason();
      }
    }
    return weightsOf(run) instanceof WeightsReadiness.Answer.Pending pending
        ? pending.reason()
        : explainSlots(run, registry);
  }

  private StateExplanation explainSlots(Run run, RunRegistry registry) {
    List<Heartbeat.OfWorker> up = workers.up();
    long live = up.size();
    if (live == 0) {
      return StateExplanation.of(
          workerIsStarting.getAsBoolean() ? ReasonCode.WORKER_STARTING : ReasonCode.NO_WORKER);
    }
    if (run.isScript()) {
      return new ScriptPlaces(registry, up).explain(run);
    }
    long busy = Math.min(registry.dispatchedRuns().mapToLong(Run::neededWorkers).sum(), live);
    return StateExplanation.of(ReasonCode.NO_FREE_WORKER, busy, live, registry.countAhead(run));
  }

  /** Counts the workers that could run a script together if no other run were there. */
  public int countAbleWorkers(Run run, RunRegistry registry) {
    return ScriptPlaces.countAble(registry, workers.up(), run);
  }
}
