package io.trainyard.contract.search;

public enum SearchState {
  RUNNING,
  PAUSED,
  /** All trials have ended, or the time is used up. */
  FINISHED,
  CANCELLED
}
