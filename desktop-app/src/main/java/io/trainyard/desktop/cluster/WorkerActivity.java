package io.trainyard.desktop.cluster;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.text.RunTexts;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a worker does, for users.
 *
 * @param run name of the run that it trains or helps to train
 * @param speed items per second of its own run
 */
public record WorkerActivity(State state, Optional<String> run, Optional<Double> speed) {
  /** The states that every page shows for a worker. */
  public enum State {
    BUSY,
    HELPING,
    IDLE,
    LOST,
    UNKNOWN
  }

  /** A heartbeat is up to 2 s old, so the list of runs decides which run a worker has. */
  public static WorkerActivity of(WorkerView worker, ClusterSnapshot snapshot) {
    ClusterView cluster = snapshot.cluster();
    if (cluster != null && !cluster.knowsWorkers()) {
      return without(State.UNKNOWN);
    } else if (!worker.isUp()) {
      return without(State.LOST);
    }
    Optional<RunView> own =
        onWorkers(snapshot).filter(run -> worker.workerId().equals(run.worker())).findFirst();
    if (own.isPresent()) {
      Optional<Double> speed =
          Optional.ofNullable(worker.run())
              .filter(progress -> progress.runId().equals(own.get().runId()))
              .map(RunProgress::imagesPerSecond);
      return new WorkerActivity(State.BUSY, own.map(RunTexts::name), speed);
    }
    Optional<String> helped =
        onWorkers(snapshot)
            .filter(run -> run.runId().equals(worker.helpedRunId()))
            .findFirst()
            .map(RunTexts::name);
    return new WorkerActivity(
        helped.isPresent() ? State.HELPING : State.IDLE, helped, Optional.empty());
  }

  private static WorkerActivity without(State state) {
    return new WorkerActivity(state, Optional.empty(), Optional.empty());
  }

  private static Stream<RunView> onWorkers(ClusterSnapshot snapshot) {
    Set<RunState> states = EnumSet.of(RunState.STARTING, RunState.RUNNING, RunState.PAUSING);
    return snapshot.runs().stream().filter(run -> states.contains(run.state()));
  }

  /** Returns the key of the text that names the state. */
  public String key() {
    return "health." + state.name().toLowerCase(Locale.ROOT);
  }
}
