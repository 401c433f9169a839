package io.trainyard.node.simulation;

import io.trainyard.contract.journal.JournalEvent;
import java.time.Duration;

/**
 * The faults between a process and the journal. Called in a fixed order, so that a seeded
 * implementation always produces the same faults.
 */
public interface JournalFaults {

  /** The outcome of an append. */
  enum AppendOutcome {
    /** Written once and acknowledged. */
    WRITTEN,
    /** Written twice; the first record is acknowledged. */
    WRITTEN_TWICE,
    /** Written, but the process receives no acknowledgement, so the append fails. */
    UNACKNOWLEDGED,
    /** Not written, so the append fails. */
    DROPPED
  }

  default AppendOutcome fate(String process, JournalEvent event) {
    return canReachJournal(process) ? AppendOutcome.WRITTEN : AppendOutcome.DROPPED;
  }

  /** The time from an append to the journal. */
  default Duration appendDelay(String process, JournalEvent event) {
    return Duration.ofMillis(5);
  }

  /** The time from the journal to a reader. Records stay in order. */
  default Duration readDelay(String process) {
    return Duration.ofMillis(5);
  }

  /** Whether the process can reach the brokers. */
  default boolean isReachable(String process) {
    return true;
  }

  /** Whether the process can reach the journal, which may be unavailable alone. */
  default boolean canReachJournal(String process) {
    return isReachable(process);
  }

  /** No faults. */
  static JournalFaults none() {
    return new JournalFaults() {};
  }
}
