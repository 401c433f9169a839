package io.trainyard.node.helper.ledger;

/**
 * Why the owner of a run releases an adaptive helper, which means that it drops the helper from its
 * roster for a while. The names of the constants are stored in the run's result.
 */
public enum HelperReleaseReason {
  /** The helper would shorten the run if its link were faster. */
  SLOW_LINK,
  /** The planner would not use the helper even with an instant link, or its rounds lose time. */
  NO_GAIN,
  /** The run's batches or its data cannot be divided further without losing time or accuracy. */
  ENOUGH_COMPUTERS,
  /** The run or its epochs are too short for any helper. */
  SHORT_RUN,
  /** Its result did not arrive in time, or the owner could not read it because Redis failed. */
  LATE,
  /** A piece of its result is missing. */
  INCOMPLETE,
  /** Its delta or its loss contains NaN or infinity. */
  NOT_FINITE,
  /** Its training loss is far above the owner's. */
  HIGH_LOSS,
  /** Its delta moves the parameters much further than training does. */
  LARGE_CHANGE;

  /**
   * Returns whether the helper failed to deliver a usable result, so that the owner had to train
   * its shard.
   */
  public boolean isFailure() {
    return switch (this) {
      case SLOW_LINK, NO_GAIN, ENOUGH_COMPUTERS, SHORT_RUN -> false;
      case LATE, INCOMPLETE, NOT_FINITE, HIGH_LOSS, LARGE_CHANGE -> true;
    };
  }
}
