package io.trainyard.store.log;

/** How a reader is used, so that the log can choose its waits and the size of its answers. */
public enum Reading {
  /** Reads many records, and then follows the partition. */
  REPLAY_AND_FOLLOW(5_000, false),
  /** Reads many records once. */
  REPLAY(5_000, false),
  /** Follows the same partitions for good. */
  FOLLOW(500, false),
  /** Follows the same partitions, and notices if it has missed a record. */
  TAIL(500, true),
  /** Jumps between positions and often asks for offsets. */
  CATCH_UP(500, true);

  private final int recordsPerPoll;
  private final boolean strict;

  Reading(int recordsPerPoll, boolean strict) {
    this.recordsPerPoll = recordsPerPoll;
    this.strict = strict;
  }

  public int recordsPerPoll() {
    return recordsPerPoll;
  }

  /**
   * Returns whether a position without a record is a {@link LogException.OffsetGone}. Other readers
   * then go on at the first record.
   */
  public boolean isStrict() {
    return strict;
  }
}
