package io.trainyard.node.helper;

import io.trainyard.engine.train.parallel.AdaptiveHelperWorkers.OwnerShard;
import io.trainyard.engine.train.parallel.QuantizedDelta;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.node.helper.ledger.HelperReleaseReason;
import java.util.Optional;

/**
 * The result of an adaptive helper's shard, with the checks that keep a diverged or faulty helper
 * from destroying the network. The checks must pass every healthy result, however noisy it is.
 *
 * @param relativeSize the size of the helper's shard, divided by that of the owner's
 */
record HelperResult(ShardMetrics metrics, QuantizedDelta delta, double relativeSize) {
  private static final double MAX_LOSS_RATIO = 3;
  private static final double LOSS_TOLERANCE = 0.3;
  private static final double MAX_DELTA_RATIO = 10;

  /** This is below 1, because a delta that sets all parameters to zero has exactly their norm. */
  private static final double MAX_FRACTION_OF_NORM = 0.75;

  /**
   * Returns why the result must not be used, or empty if it is plausible beside the owner's shard.
   */
  Optional<HelperReleaseReason> rejectionReason(OwnerShard ownerShard) {
    if (delta.bytes().length != QuantizedDelta.bytesFor(ownerShard.startParameters().length())) {
      return Optional.of(HelperReleaseReason.INCOMPLETE);
    }
    double deltaNorm = delta.norm();
    if (!Double.isFinite(deltaNorm) || !Double.isFinite(metrics.meanLoss())) {
      return Optional.of(HelperReleaseReason.NOT_FINITE);
    }
    // A smaller shard gets more tolerance: its gradients are noisier, and it counts less in the
    // average.
    double noise = Math.max(1, 1 / relativeSize);
    if (metrics.meanLoss() > MAX_LOSS_RATIO * ownerShard.meanLoss() + noise * LOSS_TOLERANCE) {
      return Optional.of(HelperReleaseReason.HIGH_LOSS);
    }
    return isTooLarge(deltaNorm, ownerShard)
        ? Optional.of(HelperReleaseReason.LARGE_CHANGE)
        : Optional.empty();
  }

  /**
   * A delta is rejected only if it is large compared with both the owner's delta and the
   * parameters. The first alone is not enough: near a loss of zero the owner hardly moves, while a
   * helper with a fresh Adam state moves a hundred times as far.
   */
  private static boolean isTooLarge(double deltaNorm, OwnerShard ownerShard) {
    return deltaNorm > MAX_DELTA_RATIO * ownerShard.deltaNorm()
        && deltaNorm > MAX_FRACTION_OF_NORM * ownerShard.startParameters().norm();
  }
}
