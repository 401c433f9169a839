package io.trainyard.engine.train;

/**
 * A user's request to change a hyperparameter of a running training.
 *
 * @param value the new value, which must be within the hyperparameter's bounds
 * @param requestOffset the request's offset in the journal; of two requests for the same key, the
 *     one with the higher offset wins
 */
public record HyperparameterRequest(SteerableHyperparameter key, double value, long requestOffset) {
  public HyperparameterRequest {
    key.checkValue(value);
    if (requestOffset < 0) {
      throw new IllegalArgumentException("a request's offset is at least 0, not " + requestOffset);
    }
  }
}
