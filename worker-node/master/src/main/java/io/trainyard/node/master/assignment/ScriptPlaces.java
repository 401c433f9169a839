package io.trainyard.node.master.assignment;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.choice.ClusterThreads;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.StateExplanation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Which workers can take a queued script, and the GPUs that scripts have taken. For one thread. */
final class ScriptPlaces {
  /** What AttemptOpened and the task name in place of a dataset. */
  static final String NO_DATASET = "";

  private final RunRegistry registry;
  private final List<Heartbeat.OfWorker> workers;
  private final Map<String, Integer> takenGpus = new HashMap<>();

  ScriptPlaces(RunRegistry registry, List<Heartbeat.OfWorker> workers) {
    this.registry = registry;
    this.workers = workers;
    registry.dispatchedRuns().forEach(run -> take(QueueAssignment.workerOf(run.phase()), run));
  }

  /** Whether the worker may run the script, and has enough free GPUs. True for other runs. */
  boolean fits(Heartbeat.OfWorker worker, Run run) {
    int free = gpusOf(worker) - takenGpus.getOrDefault(ClusterThreads.sharers(worker), 0);
    return !run.isScript()
        || (allows(worker, run)
            && offerOf(worker).obstacle() == null
            && gpusOf(run) <= Math.max(0, free));
  }

  void take(String workerId, Run run) {
    if (gpusOf(run) > 0) {
      workers.stream()
          .filter(worker -> worker.owner().workerId().equals(workerId))
          .forEach(worker -> take(worker, run));
    }
  }

  private void take(Heartbeat.OfWorker worker, Run run) {
    takenGpus.merge(ClusterThreads.sharers(worker), gpusOf(run), Integer::sum);
  }

  /**
   * Keeps GPUs for a script whose turn it is, or scripts that need fewer would pass it for ever.
   */
  void keepFor(Run run) {
    if (gpusOf(run) > 0) {
      able(run).stream()
          .min(Comparator.comparing(worker -> worker.owner().workerId()))
          .ifPresent(worker -> take(worker, run));
    }
  }

  /** Whether the run could start if the trials of searches made room. */
  boolean waitsOnlyForTrials(Run run) {
    return !run.isScript()
        || workers.stream().anyMatch(worker -> fits(worker, run) && !hasRunOfUser(worker));
  }

  /** A script counts also as a trial, because it cannot pause. */
  private boolean hasRunOfUser(Heartbeat.OfWorker worker) {
    return runsOn(worker).anyMatch(run -> run.submission().trial() == null || run.isScript());
  }

  private Stream<Run> runsOn(Heartbeat.OfWorker worker) {
    return registry
        .dispatchedRuns()
        .filter(run -> QueueAssignment.workerOf(run.phase()).equals(worker.owner().workerId()));
  }

  StateExplanation explain(Run run) {
    List<Heartbeat.OfWorker> able = able(run);
    if (workers.stream().noneMatch(worker -> allows(worker, run))) {
      return StateExplanation.of(ReasonCode.SCRIPT_NOT_ALLOWED, run.person());
    } else if (able.isEmpty()) {
      return StateExplanation.of(ReasonCode.SCRIPT_NO_GPUS, gpusOf(run), run.person());
    } else if (able.stream().allMatch(worker -> offerOf(worker).obstacle() != null)) {
      return offerOf(able.get(0)).obstacle() == ScriptOffer.Obstacle.DISK_FULL
          ? StateExplanation.of(ReasonCode.SCRIPT_DISK_FULL)
          : StateExplanation.of(ReasonCode.SCRIPT_HELD);
    } else if (able.stream().noneMatch(worker -> fits(worker, run))) {
      return StateExplanation.of(ReasonCode.SCRIPT_GPUS_BUSY, gpusOf(run));
    }
    long busy = able.stream().filter(worker -> runsOn(worker).findAny().isPresent()).count();
    return StateExplanation.of(
        ReasonCode.NO_FREE_WORKER, busy, able.size(), registry.countAhead(run));
  }

  private List<Heartbeat.OfWorker> able(Run run) {
    return workers.stream()
        .filter(worker -> allows(worker, run) && gpusOf(worker) >= gpusOf(run))
        .toList();
  }

  private static boolean allows(Heartbeat.OfWorker worker, Run run) {
    return offerOf(worker).people().contains(run.person());
  }

  private static ScriptOffer offerOf(Heartbeat.OfWorker worker) {
    return Optional.ofNullable(worker.computer()).map(Computer::scripts).orElse(ScriptOffer.NONE);
  }

  private static int gpusOf(Heartbeat.OfWorker worker) {
    return offerOf(worker).gpus().size();
  }

  private static int gpusOf(Run run) {
    return run.job().map(ScriptJob::gpus).orElse(0);
  }
}
