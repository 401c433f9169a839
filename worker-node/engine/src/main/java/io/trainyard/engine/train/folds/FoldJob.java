package io.trainyard.engine.train.folds;

import org.jspecify.annotations.Nullable;

/**
 * A request to train one fold for one segment, which any worker can carry out.
 *
 * @param start the fold's state before the segment; null for a new network
 */
public record FoldJob(int fold, Segment segment, @Nullable FoldState start) {
  /**
   * A range of iterations that all folds run with the same hyperparameters.
   *
   * @param from the position of its start, see {@link FoldPlan}
   * @param to the position after its end
   * @param epochs the currently planned epochs, on which the learning rate schedule depends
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
