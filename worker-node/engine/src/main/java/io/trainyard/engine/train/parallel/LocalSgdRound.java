package io.trainyard.engine.train.parallel;

import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.train.merging.AveragedState;
import io.trainyard.engine.train.merging.ParameterAverager;
import io.trainyard.engine.train.parallel.HelperWorkers.RoundTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The owner's side of one round with several shards, after the helpers have received theirs. The
 * owner trains its own shard, collects the helpers' results, trains any shard whose result is
 * missing, and averages the parameters.
 */
final class LocalSgdRound {
  /**
   * This is added to the timeout for helpers, which is about twice the time that the owner needed
   * to send and train a shard.
   */
  private static final Duration TIMEOUT_MARGIN = Duration.ofMillis(500);

  private static final int NO_SHARD = -1;

  private final Round round;
  private final Owner owner;
  private final HelperWorkers helpers;
  private final BooleanSupplier stopped;
  private final LongSupplier ticker;
  private final ShardMetrics[] metrics;

  /** The shard whose result the owner's network holds now. */
  private int shardInNetwork = NO_SHARD;

  private long trainingNanos;
  private long slowestShardNanos;
  private long suspendedNanos;

  /**
   * What the owner trains with.
   *
   * @param start a copy of the network's state before the round
   */
  record Owner(
      TrainableNetwork network,
      ShardTrainer trainer,
      NetworkState start,
      ParameterAverager averager) {}

  LocalSgdRound(
      Round round,
      Owner owner,
      HelperWorkers helpers,
      BooleanSupplier stopped,
      LongSupplier ticker) {
    this.round = round;
    this.owner = owner;
    this.helpers = helpers;
    this.stopped = stopped;
    this.ticker = ticker;
    this.metrics = new ShardMetrics[round.shardCount()];
  }

  /**
   * Runs the round and leaves the average of all shards in the network.
   *
   * @param helperCount the number of helpers, which train shards 1 to {@code helperCount}
   * @param sendingNanos how long it took to send them their shards
   * @param outerRate see {@link RoundScaling#outerRate}
   * @return false if the training was stopped
   */
  boolean train(int helperCount, long sendingNanos, float outerRate) throws IOException {
    owner.averager().reset();
    boolean complete = averageInFixedOrder(helperCount, sendingNanos);
    if (complete) {
      applyAverage(outerRate);
    }
    return complete;
  }

  private void applyAverage(float outerRate) {
    AveragedState averaged = owner.trainer().averagedState();
    NetworkState live = averaged.state();
    owner.averager().writeTo(averaged);
    // A factor of 1 would still round. The first round's change includes the initialization from
    // the data, which must not be scaled.
    if (outerRate != 1 && owner.start().iteration() > 0) {
      averaged.scaleChangeSince(owner.start(), outerRate);
    }
    if (round.gradients()) {
      owner.trainer().applyGradient(round, owner.start().parameters());
    }
    int iteration = owner.start().iteration() + round.iterations();
    owner
        .network()
        .restore(
            new NetworkState(live.parameters(), live.optimizerState(), iteration, live.epoch()));
  }

  List<ShardMetrics> metrics() {
    return List.of(metrics);
  }

  /** Returns the duration of the round, without suspensions. */
  RoundTimes timesSince(long startNanos) {
    long nanos = ticker.getAsLong() - startNanos - suspendedNanos;
    return new RoundTimes(round, nanos, Math.max(0, nanos - trainingNanos));
  }

  /**
   * Adds the shards from the last to the first, whoever trains them, so that the floating-point sum
   * is reproducible.
   *
   * <p>The owner's shard comes last, and so leaves its second moments in the network. If the owner
   * had to train a straggler's shard in between, it trains its own again, because setting that
   * aside would take 12 bytes per parameter.
   */
  private boolean averageInFixedOrder(int helperCount, long sendingNanos) throws IOException {
    for (int shard = round.shardCount() - 1; shard > helperCount; shard--) {
      if (!addLocally(shard)) {
        return false;
      }
    }
    return trainLocally(0) && collectHelperResults(helperCount, sendingNanos) && addLocally(0);
  }

  /** Adds a shard to the average, and first trains it unless the network holds its result. */
  private boolean addLocally(int shard) throws IOException {
    if (shardInNetwork != shard && !trainLocally(shard)) {
      return false;
    }
    owner.averager().startShard(round.fraction());
    owner.averager().finishShard(owner.trainer().averagedState());
    return true;
  }

  /** Adds the helpers' shards to the average. The owner trains a shard whose result is missing. */
  private boolean collectHelperResults(int helperCount, long sendingNanos) throws IOException {
    long deadline =
        ticker.getAsLong() + 2 * sendingNanos + slowestShardNanos + TIMEOUT_MARGIN.toNanos();
    for (int shard = helperCount; shard > 0; shard--) {
      Duration timeout = Duration.ofNanos(Math.max(0, deadline - ticker.getAsLong()));
      owner.averager().startShard(round.fraction());
      Optional<ShardMetrics> result =
          helpers.awaitResult(shard, timeout, this::isStopped, owner.averager());
      if (result.isPresent()) {
        metrics[shard] = result.get();
      } else if (isStopped() || !trainLocally(shard)) {
        return false;
      }
      owner.averager().finishShard(owner.trainer().averagedState());
    }
    return true;
  }

  private boolean trainLocally(int shard) throws IOException {
    if (shardInNetwork != NO_SHARD) {
      owner.network().restore(owner.start());
    }
    shardInNetwork = shard;
    long startNanos = ticker.getAsLong() - suspendedNanos;
    Optional<ShardMetrics> trained = owner.trainer().train(round, shard, this::isStopped);
    long nanos = ticker.getAsLong() - suspendedNanos - startNanos;
    trainingNanos += nanos;
    slowestShardNanos = Math.max(slowestShardNanos, nanos);
    trained.ifPresent(result -> metrics[shard] = result);
    return trained.isPresent();
  }

  /**
   * Checks for a stop request. The check blocks while the training is suspended, so its time is
   * counted separately.
   */
  private boolean isStopped() {
    long startNanos = ticker.getAsLong();
    boolean stop = stopped.getAsBoolean();
    suspendedNanos += ticker.getAsLong() - startNanos;
    return stop;
  }
}
