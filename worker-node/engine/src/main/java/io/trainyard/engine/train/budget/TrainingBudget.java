package io.trainyard.engine.train.budget;

/**
 * The time that a run may take, in place of a number of epochs.
 *
 * @param preparedSeconds how much of it has gone into loading and encoding the items. A training
 *     that resumes from a checkpoint does not count that again
 * @param maxEpochs after so many, the training ends although it has time left
 */
public record TrainingBudget(double seconds, double preparedSeconds, int maxEpochs) {
  /** Without any training, the time of the preparation would be wasted. */
  private static final double MAX_PREPARED_FRACTION = 0.8;

  BudgetProgress start() {
    return new BudgetProgress(Math.min(preparedSeconds, MAX_PREPARED_FRACTION * seconds), 0);
  }
}
