package io.trainyard.engine.train.parallel;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.merging.AveragedState;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Trains on one worker's shard of a round. A shard has the same items whichever worker trains on
 * it. {@link BatchTrainer} does the real work; simulations replace it.
 */
public interface ShardTrainer {
  /**
   * Trains on a shard, starting from the network's current state. The network keeps the learning
   * rate of the last step.
   *
   * @param stopped asked before each step except the first, and while items are skipped
   * @return empty if the training was stopped within the round
   */
  Optional<ShardMetrics> train(Round round, int shard, BooleanSupplier stopped) throws IOException;

  /**
   * Ends a round of gradients. Each shard leaves its gradient in the place of the trained
   * parameters, so the network holds their average now.
   *
   * @param start the parameters before the round
   */
  void applyGradient(Round round, FloatArray start);

  /** Returns a view of the network's state, which is valid until the next step. */
  AveragedState averagedState();

  /** Returns the size of an iteration's whole batch; the last one of an epoch may be smaller. */
  int batchSizeOf(Round round, int iteration);
}
