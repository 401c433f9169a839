package io.trainyard.engine.train.parallel;

import io.trainyard.engine.model.NetworkLayout;

/**
 * Chooses the number of iterations in a round with equal shards. The number depends only on the job
 * and never on measured time, because the trained model must be reproducible.
 *
 * <p>All costs are per parameter. Their unit is the time that training spends on one multiply-add
 * of the forward pass.
 */
public final class RoundLength {
  /**
   * Networks up to this size are exchanged in milliseconds, so their architecture fixes the length.
   */
  public static final long LARGE_NETWORK_PARAMETERS = 3_000_000;

  /** With this cost, exchanging the network takes about a tenth of a round. */
  private static final double TARGET_ROUND_COST = 3_300;

  private static final double OPTIMIZER_COST = 10;

  /** So few iterations are enough if each takes long compared with the exchange. */
  private static final int MIN_ITERATIONS = 10;

  /**
   * In longer rounds, the workers' networks drift apart, and the loss curve and the user's requests
   * wait too long for the round's end.
   */
  private static final int MAX_ITERATIONS = 100;

  private RoundLength() {}

  public static int of(NetworkLayout layout, int batchSize, int shardCount) {
    if (shardCount == 1) {
      return 1;
    }
    if (layout.parameterCount() <= LARGE_NETWORK_PARAMETERS) {
      return layout.architecture().iterationsPerRound();
    }
    double multiplyAdds = layout.description().multiplyAdds();
    double iterationCost =
        OPTIMIZER_COST + multiplyAdds / layout.parameterCount() * batchSize / shardCount;
    return (int)
        Math.max(
            MIN_ITERATIONS, Math.min(MAX_ITERATIONS, Math.ceil(TARGET_ROUND_COST / iterationCost)));
  }
}
