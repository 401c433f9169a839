package io.trainyard.contract.cluster;

/**
 * The state of the embedded mode's database.
 *
 * @param text for people, without a final full stop
 */
public record DatabaseReport(State state, String text) {

  /** The state, which decides what {@code trainyard recover} has to do. */
  public enum State {
    INTACT,
    /** There are files that it does not know. */
    INCOMPLETE,
    /** A copy has all its events, and more. */
    OUTDATED,
    /** The database is damaged or missing. */
    BROKEN
  }

  public boolean needsReplacing() {
    return state == State.OUTDATED || state == State.BROKEN;
  }
}
