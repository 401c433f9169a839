package io.trainyard.engine.train.parallel;

import io.trainyard.engine.model.NetworkLayout;

/**
 * The iterations of a round. They depend on the job alone, never on measured time, because the
 * result of a training depends on them. Costs are for one parameter, in units of the time that one
 * use of it takes in learning an item.
 */
public final class RoundLength {
  /** Smaller networks are exchanged in milliseconds; the architecture fixes their rounds. */
  static final long LARGE_NETWORK_PARAMETERS = 3_000_000;

  /** The exchange is to take about a tenth of a round. */
  private static final double TARGET_ROUND_COST = 3_300;

  private static final double OPTIMIZER_COST = 10;

  /** Enough where an iteration of a large network takes long beside its exchange. */
  private static final int MIN_ITERATIONS = 10;

  /** The workers' networks drift apart, and the curve and requests wait for the end of a round. */
  private static final int MAX_ITERATIONS = 100;

  private RoundLength() {}

  public static int of(NetworkLayout layout, int batchSize, int shardCount) {
    if (shardCount == 1) {
      return 1;
    }
    if (layout.parameterCount() <= LARGE_NETWORK_PARAMETERS) {
      return layout.architecture().iterationsPerRound();
    }
    double parameterUses =
        layout.architecture().multiplyAdds(layout.itemShape(), layout.target().outputSize());
    double iterationCost =
        OPTIMIZER_COST + parameterUses / layout.parameterCount() * batchSize / shardCount;
    return (int)
        Math.max(
            MIN_ITERATIONS, Math.min(MAX_ITERATIONS, Math.ceil(TARGET_ROUND_COST / iterationCost)));
  }
}
