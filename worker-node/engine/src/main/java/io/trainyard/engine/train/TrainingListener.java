package io.trainyard.engine.train;

import io.trainyard.data.item.Batch;
import io.trainyard.engine.train.parallel.BatchMetrics;

/**
 * Receives the events of a training, always on the learning thread, so a listener that blocks also
 * blocks the training. An exception from a listener ends the training.
 */
public interface TrainingListener {
  default void phaseStarted(TrainingPhase phase) {}

  /**
   * Called very often, after each step: an iteration, a batch of an evaluation, or a skipped batch.
   * It shows that the training makes progress. Chunks are loaded on another thread; see {@link
   * io.trainyard.data.item.ChunkSource#notifying}.
   */
  default void stepDone(TrainingPhase phase) {}

  /** Called for each iteration, with the network's training score if it has one. */
  default void batchDone(BatchMetrics batch) {}

  /** Called for each batch of a validation, whose first item has this position in the split. */
  default void validationBatchDone(long first, Batch batch, float[] answers) {}

  /** Called after the validation of a continued network, see {@link TrainingJob#epochToBeat}. */
  default void initialValidationDone(int epoch) {}

  /**
   * Called after every iteration unless the loss may be exploding, and again after each epoch. The
   * state can be copied during this call.
   *
   * @param epochEnded whether an epoch has just ended; {@link #epochDone} was called before
   */
  default void checkpointPossible(RunningTraining training, boolean epochEnded) {}

  /**
   * Called when a steering request takes effect with the next iteration. A resumed training calls
   * it again for requests that it applies again.
   */
  default void steeringApplied(AppliedSteering steering) {}

  /** Called for each point of the curve; {@link LossCurve} decides where they are. */
  default void iterationReported(IterationReport report) {}

  /** Called before a checkpoint of the epoch can be taken, so that a resumed one cannot skip it. */
  default void epochDone(EpochReport report) {}

  /** Called before the test, again if the training was resumed during the test. */
  default void stoppedEarly(EarlyStopReport stop) {}

  /**
   * Called before the test if the network of an earlier epoch becomes the model. It is the last
   * opportunity to copy the last state, from which another training can continue.
   */
  default void beforeBestEpochRestored(RunningTraining training) {}

  /** Called at the start if the network cannot use the fast path. */
  default void slowLayersUsed() {}
}
