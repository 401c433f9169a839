package io.trainyard.engine.train.folds;

import org.jspecify.annotations.Nullable;

/**
 * Asks for one segment of the training of one fold.
 *
 * @param start null for a new network
 */
public record FoldJob(int fold, Segment segment, @Nullable FoldState start) {
  /**
   * A part of a training that all folds go through with the same settings.
   *
   * @param from see {@link FoldPlan}
   * @param epochs as planned now, which the schedule of the learning rate depends on
   */
  public record Segment(long from, long to, int epochs, double learningRate) {}

  /** Within an attempt, jobs with the same name have the same result. */
  public String name() {
    return fold
        + ":"
        + segment.from
        + "-"
        + segment.to
        + ":"
        + segment.epochs
        + ":"
        + segment.learningRate;
  }
}
