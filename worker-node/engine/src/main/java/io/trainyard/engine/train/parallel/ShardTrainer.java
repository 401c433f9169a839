package io.trainyard.engine.train.parallel;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Learns one worker's share of a round: the same items, whoever learns them. */
public interface ShardTrainer {
  /**
   * Learns a share from the network's current state, and leaves its last step's learning rate in
   * it.
   *
   * @param stopped called before each step except the first, and while items are skipped
   * @return empty if the learning was stopped within the round
   */
  Optional<ShardMetrics> train(Round round, int shard, BooleanSupplier stopped) throws IOException;

  /** The median time of an iteration of the last share, which other processes hardly change. */
  long typicalStepNanos();

  /** The size of a whole batch of a round; the last one of an epoch may be smaller. */
  int batchSizeOf(Round round, int iteration);
}
