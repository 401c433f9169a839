package io.trainyard.engine.train.parallel;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.TrainableNetwork;
import java.util.List;

/**
 * Helpers whose shares follow their measured speed. They exchange only parameters, and those
 * rounded, so the result of a training depends on who learns which share.
 */
public interface AdaptiveWorkers extends HelperWorkers {
  /** Called before each round, after {@link #sharesOfNextRound}. */
  Division divide(Upcoming next, TrainableNetwork network);

  /** Called after each whole batch that the owner has learned. */
  void learnedAlone(long nanos, long typicalStepNanos);

  /** Called in a round with helpers, before the first {@link #awaitResult}. */
  void ownShareLearned(OwnShare own);

  /** Whether the owner should learn a further batch, instead of waiting for results. */
  boolean leavesTimeForBatch();

  /**
   * No round follows, so the helpers are free for the run's other jobs.
   *
   * @param kept the parameters of the model; valid during the call
   */
  void trainingEnded(FloatArray kept, int epochs);

  /**
   * Where the next round starts.
   *
   * @param alone the round if nobody helps
   * @param learned the iterations so far, over all epochs
   * @param left the most iterations that the round can have
   * @param busyNanos how much later than the helpers the owner will begin
   * @param mergesSteps whether a shared round would; see {@link StepMerging}
   */
  record Upcoming(Round alone, long learned, long left, long busyNanos, boolean mergesSteps) {}

  /** The length of a round, and its {@link Round#weights}. */
  record Division(int iterations, List<Integer> weights) {
    public static final Division ALONE = new Division(1, List.of(1));
  }

  /**
   * The owner's share of a round, against which those of the helpers are checked.
   *
   * @param start the parameters before the round; valid until it ends
   * @param distance how far the share has moved them
   */
  record OwnShare(
      FloatArray start, double distance, double meanLoss, long nanos, long typicalStepNanos) {}
}
