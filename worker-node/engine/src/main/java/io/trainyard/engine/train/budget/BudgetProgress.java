package io.trainyard.engine.train.budget;

/**
 * What a checkpoint stores of a {@link BudgetClock}.
 *
 * @param seconds the used part of the budget
 * @param fraction of the learning rate schedule that is done; at 1, the training is over
 */
public record BudgetProgress(double seconds, double fraction) {
  public BudgetProgress {
    if (!(seconds >= 0 && Double.isFinite(seconds) && fraction >= 0 && fraction <= 1)) {
      throw new IllegalArgumentException(fraction + " of a training in " + seconds + " seconds");
    }
  }
}
