package io.trainyard.engine.train.parallel;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.TrainableNetwork;
import java.util.List;

/**
 * Helpers whose shard sizes follow their measured speed. They exchange only a {@link
 * QuantizedDelta} of the parameters and keep their own optimizer state, so the trained model
 * depends on which worker got which shard.
 */
public interface AdaptiveHelperWorkers extends HelperWorkers {
  /** Chooses the length and the shards of a round. It follows {@link #refreshAndCountWorkers}. */
  Sharding planRound(NextRound next, TrainableNetwork network);

  /** Reports the duration of a whole batch on which the owner has trained without helpers. */
  void batchTrainedAlone(long nanos, long typicalStepNanos);

  /** Reports the owner's shard of the current round, before the first {@link #awaitResult}. */
  void ownerShardTrained(OwnerShard ownerShard);

  /** Returns whether the owner should train on one more batch instead of waiting for results. */
  boolean hasTimeForExtraBatch();

  /**
   * Reports that no round follows, so the helpers are free for the run's other work.
   *
   * @param finalParameters the parameters of the model, which are valid only during the call
   */
  void trainingEnded(FloatArray finalParameters, int epochs);

  /**
   * What is known about a round before it is planned.
   *
   * @param singleBatch the round as it would be without helpers
   * @param iterationsDone the iterations so far, over all epochs
   * @param iterationsLeft the most iterations that the round can have
   * @param ownerDelayNanos how much later than the helpers the owner will begin, because it
   *     validates first
   * @param mergesSteps whether a round with helpers would use {@link StepMerging}
   */
  record NextRound(
      Round singleBatch,
      long iterationsDone,
      long iterationsLeft,
      long ownerDelayNanos,
      boolean mergesSteps) {}

  /** The length of a round and its {@link Round#shardWeights}. */
  record Sharding(int iterations, List<Integer> shardWeights) {
    public static final Sharding ALONE = new Sharding(1, List.of(1));
  }

  /**
   * The owner's shard of a round, against which the helpers' results are checked.
   *
   * @param startParameters the parameters before the round, which are valid until it ends
   * @param deltaNorm the Euclidean distance by which the shard has moved the parameters
   * @param nanos how long the shard took
   * @param typicalStepNanos the median duration of its iterations
   */
  record OwnerShard(
      FloatArray startParameters,
      double deltaNorm,
      double meanLoss,
      long nanos,
      long typicalStepNanos) {}
}
