package io.trainyard.contract.run;

/** The run from which a run was made: as a retry, a continuation or a clone. */
public record Lineage(String runId, Kind kind) {

  public enum Kind {
    /** Same settings, trained from the beginning. */
    RETRY,
    /** More epochs, from the parent's model or newest checkpoint. */
    CONTINUE,
    /** Changed settings, trained from the beginning. */
    CLONE
  }
}
