package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunState;
import java.util.EnumSet;
import java.util.Set;

/** The actions that the page of a run offers in each state. */
public final class AllowedRunActions {
  private AllowedRunActions() {}

  /** An action on one run. */
  public enum RunAction {
    PAUSE,
    RESUME,
    STEER,
    CANCEL,
    RETRY,
    CONTINUE,
    CLONE
  }

  public static Set<RunAction> of(RunState state) {
    return switch (state) {
      case QUEUED, STARTING, RUNNING ->
          EnumSet.of(RunAction.PAUSE, RunAction.STEER, RunAction.CANCEL, RunAction.CLONE);
      case PAUSING, PAUSED ->
          EnumSet.of(RunAction.RESUME, RunAction.STEER, RunAction.CANCEL, RunAction.CLONE);
      case SUCCEEDED -> EnumSet.of(RunAction.CONTINUE, RunAction.CLONE);
      case FAILED, CANCELLED -> EnumSet.of(RunAction.RETRY, RunAction.CONTINUE, RunAction.CLONE);
    };
  }
}
