package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;

/** The hyperparameters that can change while a training runs. */
public enum SteerableHyperparameter {
  /** The learning rate, above 0 and at most 10. A change leaves the optimizer's state as it is. */
  LEARNING_RATE {
    @Override
    Hyperparameters withValue(Hyperparameters from, double value) {
      return from.withLearningRate(value);
    }
  },
  /** The total number of epochs, a whole number from 1 to 10,000. */
  EPOCHS {
    @Override
    Hyperparameters withValue(Hyperparameters from, double value) {
      // A fraction becomes 0, so that the constructor reports epochs as out of bounds.
      return from.withEpochs(value == Math.rint(value) ? (int) value : 0);
    }
  },
  /** Ends the training once it has done this many iterations; folds finish their epoch. */
  STOP {
    @Override
    Hyperparameters withValue(Hyperparameters from, double value) {
      return from;
    }
  };

  /**
   * Returns the hyperparameters with this one changed.
   *
   * @throws io.trainyard.contract.error.TrainyardException if the value is out of bounds
   */
  abstract Hyperparameters withValue(Hyperparameters from, double value);

  /** Throws like {@link #withValue} if the value is out of bounds. */
  void checkValue(double value) {
    withValue(Hyperparameters.of(1, 1, 1, 0), value);
  }
}
