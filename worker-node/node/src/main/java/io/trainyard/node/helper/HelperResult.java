package io.trainyard.node.helper;

import io.trainyard.engine.train.parallel.AdaptiveHelperWorkers.OwnerShard;
import io.trainyard.engine.train.parallel.QuantizedDelta;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.node.helper.ledger.HelperReleaseReason;
import java.util.Optional;

/**
 * What a helper has learned in a round. The checks keep a diverged or faulty helper from destroying
 * the network. They must pass every healthy result, however noisy.
 *
 * @param relativeSize the items of its share, divided by those of the owner's
 */
record HelperResult(ShardMetrics metrics, QuantizedDelta delta, double relativeSize) {
  private static final double MAX_LOSS_RATIO = 3;
  private static final double LOSS_TOLERANCE = 0.3;
  private static final double MAX_DELTA_RATIO = 10;

  /** Below 1, because a result that wipes the parameters moves them by their norm. */
  private static final double MAX_FRACTION_OF_NORM = 0.75;

  /** Why the result must not be used; empty if it is plausible beside the owner's share. */
  Optional<HelperReleaseReason> rejectionReason(OwnerShard ownerShard) {
    if (delta.bytes().length != QuantizedDelta.bytesFor(ownerShard.startParameters().length())) {
      return Optional.of(HelperReleaseReason.INCOMPLETE);
    }
    double deltaNorm = delta.norm();
    if (!Double.isFinite(deltaNorm) || !Double.isFinite(metrics.meanLoss())) {
      return Optional.of(HelperReleaseReason.NOT_FINITE);
    }
    // A smaller share has noisier gradients, and counts less in the mean.
    double noise = Math.max(1, 1 / relativeSize);
    if (metrics.meanLoss() > MAX_LOSS_RATIO * ownerShard.meanLoss() + noise * LOSS_TOLERANCE) {
      return Optional.of(HelperReleaseReason.HIGH_LOSS);
    }
    return isTooLarge(deltaNorm, ownerShard)
        ? Optional.of(HelperReleaseReason.LARGE_CHANGE)
        : Optional.empty();
  }

  /**
   * The owner's distance is no scale by itself: near a loss of zero, the owner hardly moves the
   * parameters, while a helper whose Adam has fresh moments moves them a hundred times as far.
   */
  private static boolean isTooLarge(double deltaNorm, OwnerShard ownerShard) {
    return deltaNorm > MAX_DELTA_RATIO * ownerShard.deltaNorm()
        && deltaNorm > MAX_FRACTION_OF_NORM * ownerShard.startParameters().norm();
  }
}
