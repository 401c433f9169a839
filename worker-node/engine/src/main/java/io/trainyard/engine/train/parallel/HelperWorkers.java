package io.trainyard.engine.train.parallel;

import io.trainyard.engine.model.NetworkState;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Other workers that learn shares of a training. They may fail or answer late at any time: the
 * training then learns their shares itself. Called on the learning thread.
 */
public interface HelperWorkers {
  /** No other workers: the training learns every batch as a whole. */
  HelperWorkers NONE =
      new HelperWorkers() {
        @Override
        public int shardCountOfNextRound(int previousCount) {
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

  /**
   * Called before each round.
   *
   * @param previousCount the number of shares of the last round, also if that was in an earlier
   *     attempt; 0 before the first
   */
  int shardCountOfNextRound(int previousCount);

  /**
   * Offers the shares from 1 on to the helpers; results of earlier rounds are dropped from now on.
   *
   * @param network only valid during this call
   * @return the last share that a helper learns; 0 if none does
   */
  int startRound(Round round, NetworkState network);

  /**
   * Waits for the result of a share of the current round.
   *
   * @param stopped asked at least once a second; if true, the waiting ends
   * @param sink receives those after the share's last iteration, in order
   * @return empty if the result is late or incomplete, in which case the first parameters may have
   *     been passed on
   */
  Optional<ShardMetrics> awaitResult(
      int shard, Duration timeout, BooleanSupplier stopped, ParameterSink sink);

  /** Called after each round with several shares. */
  default void roundDone(RoundTimes times) {}

  /** Receives parameters in blocks, because a large network has no room for further copies. */
  @FunctionalInterface
  interface ParameterSink {
    /**
     * Takes the next block.
     *
     * @param offset the position of the block among all parameters
     * @param length of the block, at most {@link io.trainyard.engine.archive.FloatArray#BLOCK}
     */
    void accept(int offset, float[] block, int length);
  }

  /**
   * The duration of a round.
   *
   * @param exchangeNanos of it, for copying, sending, waiting and averaging
   */
  record RoundTimes(Round round, long nanos, long exchangeNanos) {}
}
