package io.trainyard.node.worker;

import io.trainyard.contract.journal.Owner;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import java.util.Optional;

/** Tells from the run registry whether a worker process owns an attempt. Immutable. */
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
}
