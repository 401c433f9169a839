package io.trainyard.engine.train.parallel;

import io.trainyard.contract.run.WorkerCountChange;
import java.util.ArrayList;
import java.util.List;

/** How many workers learn each round, and when their number changed. Not thread-safe. */
public final class WorkerCountHistory {
  private final HelperWorkers helpers;
  private final List<WorkerCountChange> changes;

  /**
   * @param earlierChanges the changes in earlier attempts
   */
  public WorkerCountHistory(HelperWorkers helpers, List<WorkerCountChange> earlierChanges) {
    this.helpers = helpers;
    this.changes = new ArrayList<>(earlierChanges);
  }

  /**
   * Decides with how many workers the next round is learned.
   *
   * @param iterationsDone iterations learned so far, over all epochs and attempts
   */
  public int chooseForNextRound(long iterationsDone) {
    int workerCount = helpers.shardCountOfNextRound(iterationsDone == 0 ? 0 : current());
    record(iterationsDone, workerCount);
    return workerCount;
  }

  /** Notes how many workers learn the iterations after the learned ones. */
  public void record(long iterationsDone, int workerCount) {
    // A round that was stopped has learned nothing with its number.
    changes.removeIf(change -> change.iteration() > iterationsDone);
    if (workerCount != current()) {
      changes.add(new WorkerCountChange(iterationsDone + 1, workerCount));
    }
  }

  private int current() {
    return changes.isEmpty() ? 1 : changes.get(changes.size() - 1).workers();
  }

  /** Each change of the number; empty if it was always one. */
  public List<WorkerCountChange> changes() {
    return List.copyOf(changes);
  }
}
