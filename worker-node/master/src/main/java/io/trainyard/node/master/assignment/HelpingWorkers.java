package io.trainyard.node.master.assignment;

import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.choice.ClusterThreads;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Knows which free workers help with users' runs, so that no trial of a search takes them away. For
 * one thread.
 */
public final class HelpingWorkers {
  /** For this long after the start of a training, free workers join it. */
  static final Duration JOIN_TIME = Duration.ofSeconds(20);

  private final MonotonicTimer timer;
  private final Map<String, Training> trainings = new HashMap<>();
  private final Map<String, String> coresOfWorker = new HashMap<>();

  /** The workers that train an attempt, and since when it trains. */
  private record Training(int attempt, long since, Set<String> workers) {
    Training updated(Training newer) {
      return newer.attempt() == attempt ? new Training(attempt, since, newer.workers()) : newer;
    }
  }

  public HelpingWorkers(MonotonicTimer timer) {
    this.timer = timer;
  }

  /** Heartbeats name the helpers only during training, so they are kept during a validation. */
  public void onHeartbeat(Heartbeat.OfWorker heartbeat) {
    coresOfWorker.put(heartbeat.owner().workerId(), ClusterThreads.sharers(heartbeat));
    for (RunProgress run : heartbeat.runs()) {
      if (run.phase() == RunProgress.Phase.TRAINING) {
        List<WorkerSpeed> speeds = run.workers() == null ? List.of() : run.workers().speeds();
        Set<String> names = speeds.stream().map(WorkerSpeed::worker).collect(Collectors.toSet());
        trainings.merge(
            run.runId(),
            new Training(run.attempt(), timer.nanoTime(), names),
            (old, now) -> old.updated(now));
      }
    }
  }

  void forgetEnded(RunRegistry registry) {
    trainings.keySet().retainAll(registry.dispatched());
  }

  /** Returns whether the worker helps with a user's run, or may still join one. */
  boolean mayHelp(String workerId, RunRegistry registry) {
    return registry
        .dispatchedRuns()
        .anyMatch(run -> isOpenTo(workerId, run) && mayHelp(workerId, run));
  }

  private boolean isOpenTo(String workerId, Run run) {

    return run.submission().trial() == null
        && run.spec() instanceof TrainingSpec training
        && run.phase() instanceof RunPhase.Owned owned
        && (training.workers() == null
            ? !shareCores(workerId, owned.owner().workerId())
            : training.workers() > 1);
  }

  private boolean shareCores(String worker, String other) {
    String cores = coresOfWorker.get(worker);
    return cores != null && cores.equals(coresOfWorker.get(other));
  }

  private boolean mayHelp(String workerId, Run run) {
    Training training = trainings.get(run.id());
    return training == null
        || training.attempt() != run.attemptNumber()
        || timer.nanoTime() - training.since() < JOIN_TIME.toNanos()
        || training.workers().contains(workerId);
  }
}
