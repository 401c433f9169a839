package io.trainyard.node.run;

import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import org.jspecify.annotations.Nullable;

/** The state of a run in the protocol. Transitions are methods of the phase that allows them. */
public sealed interface RunPhase {

  RunState state();

  record Queued() implements RunPhase {
    @Override
    public RunState state() {
      return RunState.QUEUED;
    }

    Open open(int attempt, String worker, long offset) {
      return new Open(attempt, worker, offset);
    }
  }

  /**
   * An attempt waits for a worker to claim it.
   *
   * @param worker the worker whose slot it was opened for
   * @param openedOffset the journal offset of its AttemptOpened
   */
  record Open(int attempt, String worker, long openedOffset) implements RunPhase {
    @Override
    public RunState state() {
      return RunState.STARTING;
    }

    Owned claim(Owner owner, long offset) {
      return new Owned(attempt, owner, offset, false, Intent.RUN, null);
    }
  }

  /** What users have requested for an owned run. */
  enum Intent {
    RUN,
    PAUSE,
    CANCEL
  }

  /**
   * A worker process holds the attempt.
   *
   * @param claimedOffset the journal offset of the Claimed that won
   * @param started whether its Started has counted
   * @param why why a search pauses or stops the run; null if users requested it or if it goes on
   */
  record Owned(
      int attempt,
      Owner owner,
      long claimedOffset,
      boolean started,
      Intent intent,
      @Nullable StateExplanation why)
      implements RunPhase {
    @Override
    public RunState state() {
      if (intent == Intent.PAUSE) {
        return RunState.PAUSING;
      }
      return started ? RunState.RUNNING : RunState.STARTING;
    }

    Owned start() {
      return new Owned(attempt, owner, claimedOffset, true, intent, why);
    }

    Owned with(Intent wanted, @Nullable StateExplanation reason) {
      return new Owned(attempt, owner, claimedOffset, started, wanted, reason);
    }

    boolean isOwnedBy(int number, Owner other) {
      return number == attempt && owner.equals(other);
    }
  }

  /** The run waits until a user or, if {@code why} is not null, its search resumes it. */
  record Paused(@Nullable StateExplanation why) implements RunPhase {
    @Override
    public RunState state() {
      return RunState.PAUSED;
    }
  }

  /** A script that its user has started. It has no worker, and its reports show that it lives. */
  record Tracked() implements RunPhase {
    @Override
    public RunState state() {
      return RunState.RUNNING;
    }
  }

  sealed interface Ended extends RunPhase {}

  /** A script has succeeded. It has neither a result nor a model. */
  record Completed() implements Ended {
    @Override
    public RunState state() {
      return RunState.SUCCEEDED;
    }
  }

  record Succeeded(RunResult result) implements Ended {
    @Override
    public RunState state() {
      return RunState.SUCCEEDED;
    }
  }

  record Failed(RunError error) implements Ended {
    @Override
    public RunState state() {
      return RunState.FAILED;
    }
  }

  record Cancelled(StateExplanation why) implements Ended {
    @Override
    public RunState state() {
      return RunState.CANCELLED;
    }
  }
}
