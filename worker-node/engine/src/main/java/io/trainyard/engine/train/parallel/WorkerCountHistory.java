package io.trainyard.engine.train.parallel;

import io.trainyard.contract.run.WorkerCountChange;
import java.util.ArrayList;
import java.util.List;

/** Records at which iterations the number of a run's workers changed. Not thread-safe. */
public final class WorkerCountHistory {
  private final HelperWorkers helpers;
  private final List<WorkerCountChange> changes;

  /** Continues the history of the run's earlier attempts. */
  public WorkerCountHistory(HelperWorkers helpers, List<WorkerCountChange> earlierChanges) {
    this.helpers = helpers;
    this.changes = new ArrayList<>(earlierChanges);
  }

  /**
   * Calls {@link HelperWorkers#refreshAndCountWorkers} for the next round, and records its result.
   *
   * @param iterationsDone the iterations so far, over all epochs and attempts
   */
  public int chooseForNextRound(long iterationsDone) {
    int workerCount = helpers.refreshAndCountWorkers(iterationsDone == 0 ? 0 : current());
    record(iterationsDone, workerCount);
    return workerCount;
  }

  /** Records the number of workers for the iterations after {@code iterationsDone}. */
  public void record(long iterationsDone, int workerCount) {
    // If a round was stopped, its number of workers never took effect.
    changes.removeIf(change -> change.iteration() > iterationsDone);
    if (workerCount != current()) {
      changes.add(new WorkerCountChange(iterationsDone + 1, workerCount));
    }
  }

  private int current() {
    return changes.isEmpty() ? 1 : changes.getLast().workers();
  }

  /** Returns the changes, which are empty if the run always had one worker. */
  public List<WorkerCountChange> changes() {
    return List.copyOf(changes);
  }
}
