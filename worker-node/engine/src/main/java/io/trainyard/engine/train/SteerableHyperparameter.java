package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;

/** The hyperparameters that can change while a training runs. */
public enum SteerableHyperparameter {
  /** The learning rate, above 0 and at most 10. A change leaves the optimizer's state as it is. */
  LEARNING_RATE,
  /** The total number of epochs, a whole number from 1 to 10,000. */
  EPOCHS,
  /** Ends the training once it has done this many iterations; folds finish their epoch. */
  STOP;

  /**
   * Returns the hyperparameters with this one changed.
   *
   * @throws io.trainyard.contract.error.TrainyardException if the value is out of bounds
   */
  Hyperparameters withValue(Hyperparameters from, double value) {
    return switch (this) {
      case LEARNING_RATE -> from.withLearningRate(value);
      // A fraction becomes 0, so that the constructor reports epochs as out of bounds.
      case EPOCHS -> from.withEpochs(value == Math.rint(value) ? (int) value : 0);
      case STOP -> from;
    };
  }

  /** Throws like {@link #withValue} if the value is out of bounds. */
  void checkValue(double value) {
    withValue(Hyperparameters.of(1, 1, 1, 0), value);
  }
}
