package io.trainyard.engine.train;

/**
 * A change of a hyperparameter that a training has applied. Applying it again before the same
 * iteration has the same effect.
 *
 * @param value the value in effect, which is the requested one unless that asks for fewer epochs
 *     than have begun
 * @param iteration the first iteration that uses the value, counted from 1; one more than the last
 *     iteration if the request came just before the test
 */
public record AppliedSteering(HyperparameterRequest request, double value, long iteration) {
  public AppliedSteering {
    request.key().checkValue(value);
    if (iteration < 1) {
      throw new IllegalArgumentException("iterations count from 1, not " + iteration);
    }
  }

  /** Rebuilds a change that the journal records as applied before this iteration. */
  public static AppliedSteering recorded(HyperparameterRequest request, long iteration) {
    return new AppliedSteering(request, request.value(), iteration);
  }

  public SteerableHyperparameter key() {
    return request.key();
  }
}
