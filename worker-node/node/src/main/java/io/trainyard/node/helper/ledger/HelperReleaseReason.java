package io.trainyard.node.helper.ledger;

/** Why the owner of a run stops giving shares to a helper for a while. */
public enum HelperReleaseReason {
  /** The helper would shorten the run if its link were faster. */
  SLOW_LINK,
  NO_GAIN,
  /** Its result did not arrive in time. */
  LATE,
  /** A part of its result is missing. */
  INCOMPLETE,
  NOT_FINITE,
  HIGH_LOSS,
  /** Its result moves the parameters much further than training does. */
  LARGE_CHANGE;

  /** Whether the owner had to learn the helper's share itself. */
  public boolean isFailure() {
    return this != SLOW_LINK && this != NO_GAIN;
  }
}
