package io.trainyard.engine.train;

import java.util.List;

/** Supplies a running training with the user's requests to change its hyperparameters. */
@FunctionalInterface
public interface SteeringSource {
  /**
   * Returns the newest request for each hyperparameter, in any order, including requests that were
   * already applied. The training asks before every iteration, so this must return at once, for
   * example by reading a volatile field. The list must not change afterwards.
   */
  List<HyperparameterRequest> newestRequests();

  static SteeringSource none() {
    return List::of;
  }
}
