package io.trainyard.node.master.assignment;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.script.RankPlace;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which workers can take a queued script, and the GPUs that scripts have taken. For one thread. */
final class ScriptPlaces {
  /** What AttemptOpened and the task name in place of a dataset. */
  static final String NO_DATASET = "";

  private final RunRegistry registry;
  private final List<Heartbeat.OfWorker> workers;
  private final Map<String, Integer> takenGpus = new HashMap<>();

  ScriptPlaces(RunRegistry registry, List<Heartbeat.OfWorker> workers) {
    this(registry, workers, _ -> true);
  }

  /** Only the counted runs take GPUs. */
  private ScriptPlaces(
      RunRegistry registry, List<Heartbeat.OfWorker> workers, Predicate<Run> counted) {
    this.registry = registry;
    this.workers = workers;
    registry
        .dispatchedRuns()
        .filter(counted)
        .forEach(run -> QueueAssignment.workersOf(run).forEach(worker -> take(worker, run)));
  }

  /** Counts the workers that could run it together if no other run were there. */
  static int countAble(RunRegistry registry, List<Heartbeat.OfWorker> workers, Run run) {
    return new ScriptPlaces(registry, workers, _ -> false).countFitting(workers, run);
  }

  /** Counts those of these workers that fit at the same time, although some share their GPUs. */
  int countFitting(List<Heartbeat.OfWorker> candidates, Run run) {
    return candidates.stream()
        .filter(worker -> fits(worker, run))
        .collect(Collectors.groupingBy(ClusterThreads::sharers))
        .values()
        .stream()
        .mapToInt(same ->
            gpusOf(run) == 0
                ? same.size()
                : Math.min(same.size(), freeGpus(same.getFirst()) / gpusOf(run)))
        .sum();
  }

  private int freeGpus(Heartbeat.OfWorker worker) {
    return Math.max(0, gpusOf(worker) - takenGpus.getOrDefault(ClusterThreads.sharers(worker), 0));
  }

  static RankPlace placeOf(Heartbeat.OfWorker worker) {
    String id = worker.owner().workerId();
    return new RankPlace(id, Optional.ofNullable(worker.computer()).map(Computer::name).orElse(id));
  }

  /** Whether the worker may run the script, and has enough free GPUs. True for other runs. */
  boolean fits(Heartbeat.OfWorker worker, Run run) {
    return !run.isScript()
        || (allows(worker, run)
            && offerOf(worker).obstacle() == null
            && gpusOf(run) <= freeGpus(worker));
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
   * Returns the workers that later runs must leave to it for the same reason.
   */
  List<Heartbeat.OfWorker> keepFor(Run run) {
    if (run.neededWorkers() > 1) {
      return waitsOnlyForLaterRuns(run) ? able(run) : List.of();
    } else if (gpusOf(run) > 0) {
      able(run).stream()
          .min(Comparator.comparing(worker -> worker.owner().workerId()))
          .ifPresent(worker -> take(worker, run));
    }
    return List.of();
  }

  /** While it must wait for an earlier run anyway, which may take days, others can pass it. */
  private boolean waitsOnlyForLaterRuns(Run run) {
    Predicate<Run> earlier =
        other ->
            !isPausableTrial(other)
                && other.lastAttempt().orElseThrow().openedAt().isBefore(run.since());
    List<Heartbeat.OfWorker> others =
        workers.stream().filter(worker -> runsOn(worker).noneMatch(earlier)).toList();
    return new ScriptPlaces(registry, workers, earlier).countFitting(others, run)
        >= run.neededWorkers();
  }

  /** Whether the run could start if the trials of searches made room. */
  boolean waitsOnlyForTrials(Run run) {
    List<Heartbeat.OfWorker> yielding =
        workers.stream().filter(it -> runsOn(it).allMatch(ScriptPlaces::isPausableTrial)).toList();
    return !run.isScript() || countFitting(yielding, run) >= run.neededWorkers();
  }

  private static boolean isPausableTrial(Run run) {
    return run.submission().trial() != null && !run.isScript();
  }

  private Stream<Run> runsOn(Heartbeat.OfWorker worker) {
    return registry
        .dispatchedRuns()
        .filter(run -> QueueAssignment.workersOf(run).contains(worker.owner().workerId()));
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
    } else if (run.neededWorkers() > 1) {
      int count = countAble(registry, workers, run);
      return count < run.neededWorkers()
          ? StateExplanation.of(ReasonCode.SCRIPT_FEW_WORKERS, run.neededWorkers(), count)
          : StateExplanation.of(ReasonCode.SCRIPT_WORKERS_BUSY, run.neededWorkers());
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
