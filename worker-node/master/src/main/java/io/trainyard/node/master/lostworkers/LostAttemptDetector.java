package io.trainyard.node.master.lostworkers;

import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.master.WorkerRegistry;
import io.trainyard.node.run.Attempt;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the attempts whose worker is lost. A worker is lost if:
 *
 * <ul>
 *   <li>its supervisor has reported that the process ended,
 *   <li>a newer process of the same worker has started,
 *   <li>it has stopped sending heartbeats, or
 *   <li>it has not paused or cancelled its run in time.
 * </ul>
 *
 * <p>Only {@link #onWorkerExit} is thread-safe.
 */
public final class LostAttemptDetector {

  private static final Logger LOG = LoggerFactory.getLogger(LostAttemptDetector.class);

  private final HeartbeatMonitor heartbeats;
  private final WorkerRegistry workers;
  private final CancelPauseTimeouts stopTimeouts;
  private final Set<Owner> silentSinceStart = new HashSet<>();
  private final Map<String, HeartbeatMonitor.ProbeTime> silentScripts = new HashMap<>();
  private final long startOffset;

  /**
   * Notes the workers that own an attempt now, to see later which of them never sent a heartbeat.
   */
  public LostAttemptDetector(
      HeartbeatMonitor heartbeats, WorkerRegistry workers, RunRegistry registry) {
    this.heartbeats = heartbeats;
    this.workers = workers;
    this.stopTimeouts = new CancelPauseTimeouts(heartbeats);
    this.startOffset = registry.offset();
    for (String runId : registry.dispatched()) {
      if (registry.find(runId).orElseThrow().phase() instanceof RunPhase.Owned owned) {
        silentSinceStart.add(owned.owner());
      }
    }
  }

  /**
   * Handles a supervisor's report that a worker process has ended. Reports about older processes of
   * that worker are ignored.
   */
  public void onWorkerExit(String workerId, long pid, RunRegistry registry) {
    RunRegistry.WorkerProcess newest = registry.workers().get(workerId);
    if (newest != null && newest.pid() == pid) {
      workers.onExit(workerId, newest.incarnation());
    }
  }

  public void onHeartbeat(Heartbeat heartbeat) {
    if (heartbeat instanceof Heartbeat.OfWorker worker) {
      silentSinceStart.remove(worker.owner());
    }
  }

  /** Returns the AttemptLost events to append now. Checks every owned attempt on every call. */
  public List<AttemptLost> findLost(RunRegistry registry) {
    List<AttemptLost> found = new ArrayList<>();
    stopTimeouts.retain(registry.dispatched());
    silentScripts.keySet().retainAll(registry.dispatched());
    for (String runId : registry.dispatched()) {
      if (registry.find(runId).orElseThrow().phase() instanceof RunPhase.Owned owned) {
        lossReason(registry, runId, owned)
            .ifPresent(
                why -> found.add(new AttemptLost(runId, owned.attempt(), owned.owner(), why)));
      }
    }
    return found;
  }

  private Optional<String> lossReason(RunRegistry registry, String runId, RunPhase.Owned owned) {
    Owner owner = owned.owner();
    if (registry.find(runId).orElseThrow().hasRunningRanks()) {
      // RankGroups watches all of its workers alike.
      return stopTimeouts.findExpired(runId, owned, /* saving= */ false);
    }
    if (workers.hasExited(owner)) {
      return Optional.of(EndReasons.PROCESS_ENDED);
    }
    if (hasSuccessor(owner, registry)) {
      return Optional.of(
          isClusterRestart(owned) ? EndReasons.CLUSTER_RESTARTED : EndReasons.WORKER_RESTARTED);
    }
    if (isSilent(registry.find(runId).orElseThrow(), owned)) {
      // After a restart of the cluster, workers may need longer to start than the timeout allows.
      boolean restarted = isClusterRestart(owned) && workers.countUp() == 0;
      return Optional.of(restarted ? EndReasons.CLUSTER_RESTARTED : EndReasons.NO_HEARTBEATS);
    }
    boolean saving =
        workers
            .progress(runId, owned.attempt())
            .filter(progress -> progress.phase() == RunProgress.Phase.SAVING)
            .isPresent();
    return stopTimeouts.findExpired(runId, owned, saving);
  }

  /**
   * Returns whether the worker has stopped sending heartbeats. A running script gets more time,
   * because no other worker could continue it.
   */
  private boolean isSilent(Run run, RunPhase.Owned owned) {
    boolean silent = heartbeats.isSilent(owned.owner(), owned.claimedOffset());
    if (!silent || !run.isScript() || run.lastAttempt().map(Attempt::started).isEmpty()) {
      silentScripts.remove(run.id());
      return silent;
    }
    var since = silentScripts.computeIfAbsent(run.id(), id -> heartbeats.probeTime());
    return heartbeats.probeTimeSince(since).compareTo(ScriptLimits.WORKER_PATIENCE) >= 0;
  }

  private boolean hasSuccessor(Owner owner, RunRegistry registry) {
    String id = owner.workerId();
    return registry.incarnation(id).orElse(-1) > owner.incarnation()
        || workers.incarnation(id).orElse(-1) > owner.incarnation();
  }

  /**
   * Returns whether the whole cluster seems to have been restarted: the attempt was claimed before
   * this master started, and its worker has sent no heartbeat since.
   */
  private boolean isClusterRestart(RunPhase.Owned owned) {
    return owned.claimedOffset() <= startOffset && silentSinceStart.contains(owned.owner());
  }

  /**
   * Reports the loss in the run's log, which the lost worker cannot do. The line belongs to the
   * next attempt, so that it follows all lines of the lost one.
   */
  public static void logLoss(AttemptLost lost, RunRegistry registry) {
    String next =
        registry
            .find(lost.runId())
            .filter(run -> !run.hasEnded())
            .map(LostAttemptDetector::continuation)
            .orElse("");
    LOG.atWarn()
        .addKeyValue("runId", lost.runId())
        .addKeyValue("attempt", lost.attempt() + 1)
        .log(
            "{} {} during attempt {}{}",
            lost.owner().workerId(),
            cause(lost.why()),
            lost.attempt(),
            next);
  }

  private static String cause(String reason) {
    return switch (reason) {
      case EndReasons.PROCESS_ENDED, EndReasons.WORKER_RESTARTED -> "died";
      case EndReasons.CLUSTER_RESTARTED -> "ended with the whole cluster";
      default -> "stopped responding";
    };
  }

  private static String continuation(Run run) {
    return run.resumeCheckpoint()
        .map(saved -> "; the run continues from iteration " + saved.iteration())
        .orElse("; the run starts again, because it has no checkpoint yet");
  }
}
