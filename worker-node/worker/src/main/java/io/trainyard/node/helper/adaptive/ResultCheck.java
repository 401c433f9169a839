package io.trainyard.node.helper.adaptive;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.adaptive.AdaptiveHelpers;
import io.trainyard.engine.train.adaptive.LocalTask;
import io.trainyard.engine.train.merging.QuantizedDelta;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.node.helper.ledger.HelperReleaseReason;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Keeps a diverged or faulty helper from destroying the network, by comparing its results with the
 * owner's recent ones. It must pass every healthy result, however noisy. Not thread-safe.
 */
final class ResultCheck {
  private static final int OWN_RESULTS = 8;
  private static final double MAX_LOSS_RATIO = 3;
  private static final double LOSS_TOLERANCE = 0.3;

  /** The mean loss of fewer items gets more tolerance, because one hard item can dominate it. */
  private static final double STEADY_ITEMS = 512;

  private static final double MAX_DELTA_RATIO = 10;

  private static final double MAX_GRADIENT_RATIO = 3;

  /** This is below 1, because a delta that sets all parameters to zero has exactly their norm. */
  private static final double MAX_FRACTION_OF_NORM = 0.75;

  private final Deque<AdaptiveHelpers.OwnResult> own = new ArrayDeque<>();

  /** Stands for the owner's loss until its first task ends, which a helper may outrun. */
  private final double baselineLoss;

  private boolean gradients;

  ResultCheck(double baselineLoss) {
    this.baselineLoss = baselineLoss;
  }

  void addOwn(AdaptiveHelpers.OwnResult result) {
    own.add(result);
    if (own.size() > OWN_RESULTS) {
      own.remove();
    }
  }

  /** From now on, results are gradients, and are compared by their mean over the items. */
  void expectGradients() {
    gradients = true;
    own.clear();
  }

  /** Returns why a result must not be merged into the shared parameters, or empty if it may be. */
  Optional<HelperReleaseReason> rejectionReason(
      LocalTask task, ShardMetrics metrics, QuantizedDelta delta, FloatArray shared) {
    if (!delta.isCompleteFor(shared.length())
        || metrics.losses().length != task.steps()
        || metrics.scores().length != task.steps()) {
      return Optional.of(HelperReleaseReason.INCOMPLETE);
    }
    double norm = delta.norm() / (gradients ? task.items() : 1);
    if (!Double.isFinite(norm) || !Double.isFinite(metrics.meanLoss())) {
      return Optional.of(HelperReleaseReason.NOT_FINITE);
    }
    double usualLoss = own.isEmpty() ? baselineLoss : largest(AdaptiveHelpers.OwnResult::meanLoss);
    double tolerance = LOSS_TOLERANCE * Math.max(1, STEADY_ITEMS / task.items());
    if (metrics.meanLoss() > MAX_LOSS_RATIO * usualLoss + tolerance) {
      return Optional.of(HelperReleaseReason.HIGH_LOSS);
    }
    return isTooLarge(norm, shared)
        ? Optional.of(HelperReleaseReason.LARGE_CHANGE)
        : Optional.empty();
  }

  /**
   * Returns the weight of an accepted gradient, which clips it. Rejecting it would be too strict,
   * because near a loss of zero one hard item makes a healthy gradient many times as large.
   */
  double weightOf(QuantizedDelta gradient, int items) {
    // The mean of fewer items than the owner's is noisier, and so larger.
    double usual =
        largest(each ->
            each.deltaNorm() * Math.sqrt(Math.max(1, (double) each.report().items() / items)));
    double limit = MAX_GRADIENT_RATIO * usual * items;
    return own.isEmpty() || gradient.norm() <= limit ? 1 : limit / gradient.norm();
  }

  /**
   * A delta is rejected only if it is large compared with both the owner's deltas and the
   * parameters. The first alone is not enough: near a loss of zero the owner hardly moves, while a
   * helper with a fresh Adam state moves a hundred times as far.
   */
  private boolean isTooLarge(double norm, FloatArray shared) {
    return norm > MAX_DELTA_RATIO * largest(AdaptiveHelpers.OwnResult::deltaNorm)
        && norm > MAX_FRACTION_OF_NORM * shared.norm();
  }

  private double largest(ToDoubleFunction<AdaptiveHelpers.OwnResult> value) {
    return own.stream().mapToDouble(value).max().orElse(0);
  }
}
