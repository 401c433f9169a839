package io.trainyard.node.worker;

import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.Steering;
import java.time.Duration;
import java.util.List;

/** The training of one attempt, as the worker controls it. Thread-safe; never blocks. */
public interface TrainingSession {

  /** Starts the training; call it after Started was applied. */
  void begin();

  /** Stops as soon as possible, without a checkpoint. */
  void stop();

  /** Stops before the next step and saves a checkpoint. */
  void saveAndStop();

  /** Calls {@link TrainingSessionListener#mayTrain} again, because the answer may have changed. */
  void recheckPermission();

  /** Replaces the pending steering requests; at most one for each hyperparameter. */
  void steer(List<Steering> pending);

  RunProgress progress();

  /** Number of steps done, of any kind. Grows as long as the training makes progress. */
  long steps();

  /**
   * Processor time of the threads that train. Grows as long as they compute, even within a step.
   */
  Duration cpuTime();

  /** Whether it waits for a store or for {@link #begin}, so that no progress is expected. */
  boolean isWaiting();
}
