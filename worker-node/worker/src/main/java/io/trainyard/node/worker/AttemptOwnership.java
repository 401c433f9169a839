package io.trainyard.node.worker;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.SteerApplied;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.JournalEvent.TrialReported;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.score.Score;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import io.trainyard.node.worker.TrainingSessionListener.TrainingStart;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A worker process's hold on an attempt. It tells from the run registry whether the process still
 * owns the attempt, and creates the attempt's journal events. Immutable.
 */
record AttemptOwnership(String runId, int attempt, Owner owner) {

  /** Returns the run's phase, if this process owns the attempt. */
  Optional<RunPhase.Owned> phaseIn(RunRegistry registry) {
    return registry
        .find(runId)
        .map(Run::phase)
        .filter(RunPhase.Owned.class::isInstance)
        .map(RunPhase.Owned.class::cast)
        .filter(owned -> owned.attempt() == attempt && owned.owner().equals(owner));
  }

  boolean isOwner(RunRegistry registry) {
    return phaseIn(registry).isPresent();
  }

  boolean isUnstarted(RunRegistry registry) {
    return phaseIn(registry).filter(owned -> !owned.started()).isPresent();
  }

  /** Returns whether a checkpoint of this iteration is newer than the run's newest. */
  boolean wouldAdvance(RunRegistry registry, long iteration) {
    return isOwner(registry)
        && registry.find(runId).orElseThrow().checkpoints().latestIteration() < iteration;
  }

  /** Returns whether the run is a trial of a search that still needs the report of this epoch. */
  boolean isReportWanted(RunRegistry registry, int epoch) {
    return isOwner(registry)
        && registry
            .find(runId)
            .flatMap(run -> registry.searches().trial(run.submission().trial()))
            .filter(trial -> trial.needsReport(epoch))
            .isPresent();
  }

  boolean isSteeringPending(RunRegistry registry, long request) {
    return isOwner(registry)
        && registry.find(runId).orElseThrow().steering().requests().stream()
            .anyMatch(steering -> steering.request() == request && !steering.applied());
  }

  boolean isOpen(RunRegistry registry) {
    return registry
        .find(runId)
        .map(run -> run.phase() instanceof RunPhase.Open open && open.attempt() == attempt)
        .orElse(false);
  }

  Started started(TrainingStart start) {
    return new Started(runId, attempt, owner, start.resumedFrom(), start.metrics(), start.logs());
  }

  SteerApplied steerApplied(long request, long iteration) {
    return new SteerApplied(runId, attempt, owner, request, iteration);
  }

  TrialReported trialReported(int epoch, Score score, double loss) {
    return new TrialReported(
        runId, attempt, owner, epoch, score.accuracyOrZero(), loss, Score.errorOf(score));
  }

  CheckpointSaved checkpointSaved(Checkpoint checkpoint) {
    return new CheckpointSaved(runId, attempt, owner, checkpoint);
  }

  /**
   * Creates the event with which the attempt ends.
   *
   * @param stop why a stop was requested, if it was
   * @param started whether Started was applied; without it the run can neither succeed nor fail
   */
  JournalEvent terminalEvent(SessionOutcome outcome, @Nullable StopReason stop, boolean started) {
    if (outcome instanceof SessionOutcome.Finished finished) {
      return new Succeeded(runId, attempt, owner, finished.result());
    }
    if (outcome instanceof SessionOutcome.PermanentFailure failure) {
      return started
          ? new Failed(runId, attempt, owner, failure.error(), failure.lastIteration())
          : attemptFailed(failure.error(), failure.lastIteration());
    }
    if (outcome instanceof SessionOutcome.TemporaryFailure failure) {
      return attemptFailed(failure.error(), failure.lastIteration());
    }
    return stop == null
        ? attemptFailed(
            RunError.of(EndReasons.INTERNAL, "the training stopped without a request"),
            outcome.lastIteration())
        : handedOver(stop.reasonCode(), outcome.lastIteration());
  }

  HandedOver handedOver(String why, long lastIteration) {
    return new HandedOver(runId, attempt, owner, why, lastIteration);
  }

  private AttemptFailed attemptFailed(RunError error, long lastIteration) {
    return new AttemptFailed(runId, attempt, owner, error, lastIteration);
  }
}
