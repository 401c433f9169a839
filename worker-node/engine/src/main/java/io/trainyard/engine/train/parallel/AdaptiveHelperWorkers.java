package io.trainyard.engine.train.parallel;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.TrainableNetwork;
import java.util.List;

/**
 * Helpers whose shares follow their measured speed. They exchange only parameters, and those
 * rounded, so the result of a training depends on who learns which share.
 */
public interface AdaptiveHelperWorkers extends HelperWorkers {
  /** Called before each round, after {@link #sharesOfNextRound}. */
  Sharding planRound(NextRound next, TrainableNetwork network);

  /** Called after each whole batch that the owner has learned. */
  void batchTrainedAlone(long nanos, long typicalStepNanos);

  /** Called in a round with helpers, before the first {@link #awaitResult}. */
  void ownerShardTrained(OwnerShard ownerShard);

  /** Whether the owner should learn a further batch, instead of waiting for results. */
  boolean hasTimeForExtraBatch();

  /**
   * No round follows, so the helpers are free for the run's other jobs.
   *
   * @param finalParameters the parameters of the model; valid during the call
   */
  void trainingEnded(FloatArray finalParameters, int epochs);

  /**
   * Where the next round starts.
   *
   * @param alone the round if nobody helps
   * @param learned the iterations so far, over all epochs
   * @param left the most iterations that the round can have
   * @param busyNanos how much later than the helpers the owner will begin
   * @param mergesSteps whether a shared round would; see {@link StepMerging}
   */
  record NextRound(
      Round singleBatch,
      long iterationsDone,
      long iterationsLeft,
      long ownerDelayNanos,
      boolean mergesSteps) {}

  /** The length of a round, and its {@link Round#shardWeights}. */
  record Sharding(int iterations, List<Integer> shardWeights) {
    public static final Sharding ALONE = new Sharding(1, List.of(1));
  }

  /**
   * The owner's share of a round, against which those of the helpers are checked.
   *
   * @param start the parameters before the round; valid until it ends
   * @param distance how far the share has moved them
   */
  record OwnerShard(
      FloatArray startParameters,
      double deltaNorm,
      double meanLoss,
      long nanos,
      long typicalStepNanos) {}
}
