package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;

/**
 * A view of a training between two steps. Only the training's own thread may use it: within a call
 * of {@link TrainingListener} or {@link StopSignal}, or after the training has stopped.
 */
public interface RunningTraining {
  /** Returns the counters and scores. This is cheap, because it copies no arrays. */
  TrainingProgress progress();

  /** Returns the hyperparameters with all steering so far. */
  Hyperparameters hyperparameters();

  /**
   * Copies the full state, which takes a few milliseconds per million parameters. Another thread
   * may store the copy while the training continues, and must then release the copy's network.
   */
  TrainingSnapshot copyState();

  /** Frees the native memory of a training that has stopped. */
  void release();
}
