package io.trainyard.desktop.cluster;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.localcluster.sharing.ComputerName;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a worker does, for users.
 *
 * @param run name of the run that it trains or helps to train, or of a script on its computer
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
    Computer computer = worker.computer();
    Optional<String> script =
        onWorkers(snapshot)
            .filter(run -> computer != null && isScriptOn(computer.name(), List.of(), run))
            .findFirst()
            .map(RunTexts::name);
    State state = helped.isPresent() ? State.HELPING : script.isPresent() ? State.BUSY : State.IDLE;
    return new WorkerActivity(state, helped.or(() -> script), Optional.empty());
  }

  /** A script that its user has started has no worker, and knows only the name of its computer. */
  public static boolean isScriptOn(String computer, List<String> workers, RunView run) {
    ScriptView script = run.script();
    DisplayedState state = DisplayedState.of(run);
    if (script == null || (state != DisplayedState.STARTING && state != DisplayedState.RUNNING)) {
      return false;
    }
    return script.spec().job() == null
        ? Stream.ofNullable(script.spec().computer())
            .map(ComputerName::of)
            .anyMatch(computer::equals)
        : workers.stream().anyMatch(worker -> worker.equals(run.worker()));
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
