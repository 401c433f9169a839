package io.trainyard.localcluster.mode;

/**
 * How far the data has moved between the modes.
 *
 * @param from the name of the source's topology
 * @param percent of this step
 */
public record MoveProgress(String from, Step step, int percent) {
  public enum Step {
    /** The services of the cluster start. */
    PREPARE,
    COPY,
    /** Both sides are read again and compared. */
    AUDIT,
    /** The services stop, and the copy replaces the source. */
    COMMIT
  }
}
