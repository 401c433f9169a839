package io.trainyard.engine.train.parallel;

import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.adaptive.AdaptiveHelpers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The other workers that train shards of a run, as its owner sees them. A helper may fail or be
 * late at any time, and the owner then trains that shard itself. Only the training thread calls
 * these methods.
 */
public interface HelperWorkers {
  /** Stands for a run without helpers, whose owner trains on every batch as a whole. */
  HelperWorkers NONE = withoutShards(Optional.empty());

  /** Stands for a run without {@code --workers}, which adaptive helpers may join. */
  static HelperWorkers of(AdaptiveHelpers helpers) {
    return withoutShards(Optional.of(helpers));
  }

  private static HelperWorkers withoutShards(Optional<AdaptiveHelpers> adaptive) {
    return new HelperWorkers() {
      @Override
      public Optional<AdaptiveHelpers> adaptive() {
        return adaptive;
      }

      @Override
      public int refreshAndCountWorkers(int previousCount) {
        return 1;
      }

      @Override
      public int startRound(Round round, NetworkState network) {
        return 0;
      }

      @Override
      public Optional<ShardMetrics> awaitResult(
          int shard, Duration timeout, BooleanSupplier stopped, ParameterSink sink) {
        return Optional.empty();
      }
    };
  }

  /**
   * Prepares the next round: it reads the helpers' messages if that is due, and may recruit or
   * release helpers. Returns the number of the run's workers, including the owner. That is the
   * round's number of shards.
   *
   * @param previousCount the number of workers in the last round, even if that was in an earlier
   *     attempt; 0 before the first round
   */
  int refreshAndCountWorkers(int previousCount);

  /**
   * Sends shards 1 to n to helpers. From now on, results of earlier rounds are dropped.
   *
   * @param network the state from which the round starts, which is valid only during the call
   * @return n, the number of helpers that got a shard; the owner trains all other shards
   */
  int startRound(Round round, NetworkState network);

  /**
   * Waits for a helper's result in the current round.
   *
   * @param stopped is polled at least once a second, and ends the wait if it returns true
   * @param sink receives the helper's trained parameters, in order
   * @return empty if the result is late or unusable; the sink may then have received the first
   *     blocks
   */
  Optional<ShardMetrics> awaitResult(
      int shard, Duration timeout, BooleanSupplier stopped, ParameterSink sink);

  /** Returns the helpers that join without {@code --workers}, and get no shards of rounds. */
  default Optional<AdaptiveHelpers> adaptive() {
    return Optional.empty();
  }

  /** Reports the end of a round that had several shards. */
  default void roundDone(RoundTimes times) {}

  /**
   * Receives parameters in blocks, because there is no memory for another copy of a large network.
   */
  @FunctionalInterface
  interface ParameterSink {
    /**
     * Receives the next block.
     *
     * @param offset the position of the block among all parameters
     * @param length the number of floats, at most {@link
     *     io.trainyard.engine.archive.FloatArray#BLOCK}
     */
    void accept(int offset, float[] block, int length);
  }

  /**
   * The duration of a round.
   *
   * @param exchangeNanos the part of {@code nanos} that went into copying, sending, waiting and
   *     averaging
   */
  record RoundTimes(Round round, long nanos, long exchangeNanos) {}
}
