package io.trainyard.node.history;

/** Selects the log lines that the history keeps. Does not block; safe for use by any thread. */
@FunctionalInterface
public interface HistoryLogLineFilter {

  /** Returns whether a line may count, by its offset in the run's partition. */
  boolean counts(String runId, int attempt, long offset);
}
