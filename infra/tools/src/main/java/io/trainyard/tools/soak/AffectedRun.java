package io.trainyard.tools.soak;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.util.Optional;

/**
 * The run that a worker was training when a fault was injected into it.
 *
 * @param attempt number of the attempt before the fault
 * @param iteration last reported iteration before the fault
 */
record AffectedRun(String runId, int attempt, long iteration) {
  private static final int MAX_RUNS = 20;

  /** Returns empty if the worker has no run or the cluster does not answer. */
  static Optional<AffectedRun> of(String worker, RunsClient runs) {
    try {
      return runs.list(RunQuery.all(MAX_RUNS).in(RunState.RUNNING)).runs().stream()
          .filter(run -> worker.equals(run.worker()))
          .findFirst()
          .map(run -> new AffectedRun(run.runId(), run.attempt(), iteration(run)));
    } catch (TrainyardException e) {
      return Optional.empty();
    }
  }

  /**
   * Whether the run has made progress since the fault, has a later attempt, has ended or paused.
   */
  boolean hasContinued(RunView now) {
    if (now.state().isTerminal() || now.state() == RunState.PAUSED) {
      return true;
    }
    return now.state() == RunState.RUNNING
        && (now.attempt() > attempt || iteration(now) > iteration);
  }

  private static long iteration(RunView run) {
    RunProgress progress = run.progress();
    return progress == null ? 0 : progress.iteration();
  }
}
