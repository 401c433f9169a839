package io.trainyard.desktop.chart;

/**
 * An event of a run, marked on its charts.
 *
 * @param iteration the iteration after which it happened
 * @param atMillis time in milliseconds since the epoch
 * @param text short text for users; empty draws only the line
 */
public record ChartFlag(long iteration, long atMillis, String text, Kind kind) {

  /** A run has many checkpoints, so each is only a short mark on the axis. */
  public static final double CHECKPOINT_HEIGHT = 5;

  public ChartFlag withText(String other) {
    return new ChartFlag(iteration, atMillis, other, kind);
  }

  /** The kind of event. Where space is short, the first kinds keep their text. */
  public enum Kind {
    /** An attempt was lost and another one continues. */
    LOSS,
    /** A user changed a setting, or paused or resumed the run. */
    STEERING,
    CHECKPOINT
  }
}
