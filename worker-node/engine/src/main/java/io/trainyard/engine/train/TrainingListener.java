package io.trainyard.engine.train;

import io.trainyard.contract.network.NetworkSample;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.train.parallel.BatchMetrics;

/**
 * Receives the events of a training on the training's thread, so a listener that blocks also blocks
 * the training. An exception from a listener ends the training.
 */
public interface TrainingListener {
  default void phaseStarted(TrainingPhase phase) {}

  /** Signals that the training is alive, after each batch that it trains on, evaluates or skips. */
  default void stepDone(TrainingPhase phase) {}

  /** Receives the loss and score of each training batch. */
  default void batchDone(BatchMetrics batch) {}

  /**
   * Returns whether the training should measure its layers now and then. That changes no bit of the
   * network.
   */
  default boolean wantsLayerStatistics() {
    return false;
  }

  /**
   * Receives a sample before the {@link #batchDone} of its iteration. The next point of the curve
   * has it, too.
   */
  default void layersMeasured(NetworkSample sample) {}

  /** Receives the outputs of each validation batch, see {@link SplitEvaluator.OutputSink}. */
  default void validationBatchDone(long first, Batch batch, float[] outputs) {}

  /** Signals that a continued network was validated, see {@link TrainingJob#epochToBeat}. */
  default void initialValidationDone(int epoch) {}

  /**
   * Offers to copy the state during this call. It comes after every round unless the loss may be
   * exploding, and again after each epoch.
   *
   * @param epochEnded whether an epoch has just ended; {@link #epochDone} was called before
   */
  default void checkpointPossible(RunningTraining training, boolean epochEnded) {}

  /**
   * Signals that a request takes effect with the next iteration. A resumed training signals it
   * again for the requests that it replays.
   */
  default void steeringApplied(AppliedSteering steering) {}

  /** Receives each point of the {@link LossCurve}. */
  default void iterationReported(IterationReport report) {}

  /** Receives an epoch's result before its checkpoint is taken, so that no resume can lose it. */
  default void epochDone(EpochReport report) {}

  /** Signals early stopping before the test, and again if the training resumes during the test. */
  default void stoppedEarly(EarlyStopReport stop) {}

  /**
   * Signals that an earlier epoch's parameters are about to replace the last ones for the test.
   * This is the last opportunity to copy the state from which another training can continue.
   */
  default void beforeBestEpochRestored(RunningTraining training) {}

  /** Receives each warning at most once. The training goes on. */
  default void warn(Warning warning) {}

  enum Warning {
    SLOW_LAYERS,
    NO_LAYER_STATISTICS
  }
}
