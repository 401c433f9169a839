package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;

/**
 * Access to a training between two steps. Call its methods only on the learning thread, inside a
 * call of {@link TrainingListener} or {@link StopSignal}, or after the training has stopped, on the
 * thread that ran it.
 */
public interface RunningTraining {
  /** Cheap: copies no arrays. */
  TrainingProgress progress();

  /** The current values, including all steering so far. */
  Hyperparameters hyperparameters();

  /**
   * Copies the full state; takes a few milliseconds per million parameters. Any other thread may
   * encode and store the copy while the training continues, and then release its network.
   */
  TrainingSnapshot copyState();

  /** Frees the native memory of a training that has stopped. */
  void release();
}
