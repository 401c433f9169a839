package io.trainyard.contract.run;

public enum RunState {
  QUEUED,
  STARTING,
  RUNNING,
  PAUSING,
  PAUSED,
  SUCCEEDED,
  FAILED,
  CANCELLED;

  /** Returns whether the state is final. */
  public boolean isTerminal() {
    return this == SUCCEEDED || this == FAILED || this == CANCELLED;
  }
}
