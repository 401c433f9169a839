package io.trainyard.engine.train.parallel;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.train.parallel.HelperWorkers.RoundTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The owner's work in one round with several shares, after the helpers have got theirs. */
final class LocalSgdRound {
  /** A helper may take twice as long as the owner needed to send and learn a share, plus this. */
  private static final Duration TIMEOUT_MARGIN = Duration.ofMillis(500);

  private static final int NO_SHARD = -1;

  private final Round round;
  private final Owner owner;
  private final HelperWorkers helpers;
  private final BooleanSupplier stopped;
  private final LongSupplier ticker;
  private final ShardMetrics[] metrics;
  private final List<BatchMetrics> extraBatches = new ArrayList<>();
  private long extraBatchNanos;
  private int shardInNetwork = NO_SHARD;
  private long trainingNanos;
  private long slowestShardNanos;
  private long suspendedNanos;

  /** The start is a copy of the network before the round. */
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
   * Leaves the mean of all shares in the network; returns false if stopped.
   *
   * @param helperCount the last share that a helper learns
   */
  boolean train(int helperCount, long sendingNanos, Iterator<Round> following) throws IOException {
    owner.averager().reset();
    boolean complete =
        helpers instanceof AdaptiveHelperWorkers adaptive
            ? trainOwnerShard(adaptive)
                && trainExtraBatches(adaptive, following)
                && collectHelperResults(helperCount, sendingNanos)
            : averageInFixedOrder(helperCount, sendingNanos);
    if (complete) {
      NetworkState live = owner.network().liveState();
      owner.averager().writeTo(live);
      int iteration = owner.start().iteration() + round.iterations() + extraBatches.size();
      owner
          .network()
          .restore(
              new NetworkState(live.parameters(), live.optimizerState(), iteration, live.epoch()));
    }
    return complete;
  }

  List<ShardMetrics> metrics() {
    return List.of(metrics);
  }

  List<BatchMetrics> extraBatches() {
    return extraBatches;
  }

  /** Without the further batches. */
  RoundTimes timesSince(long startNanos) {
    long nanos = ticker.getAsLong() - startNanos - suspendedNanos - extraBatchNanos;
    return new RoundTimes(round, nanos, Math.max(0, nanos - trainingNanos));
  }

  private boolean trainOwnerShard(AdaptiveHelperWorkers adaptive) throws IOException {
    if (!addLocally(0)) {
      return false;
    }
    FloatArray start = owner.start().parameters();
    adaptive.ownerShardTrained(
        new AdaptiveHelperWorkers.OwnerShard(
            start,
            start.distanceTo(owner.network().liveState().parameters()),
            metrics[0].meanLoss(),
            trainingNanos,
            owner.trainer().typicalStepNanos()));
    return true;
  }

  /** Nobody else learns these batches, so their change counts in full. */
  private boolean trainExtraBatches(AdaptiveHelperWorkers adaptive, Iterator<Round> following)
      throws IOException {
    while (following.hasNext() && adaptive.hasTimeForExtraBatch()) {
      if (extraBatches.isEmpty()) {
        addNetworkToAverage(-1);
      }
      if (isStopped() || !trainExtraBatch(adaptive, following.next())) {
        return false;
      }
    }
    if (!extraBatches.isEmpty()) {
      addNetworkToAverage(1);
    }
    return true;
  }

  private boolean trainExtraBatch(AdaptiveHelperWorkers adaptive, Round batch) throws IOException {
    long startNanos = ticker.getAsLong() - suspendedNanos;
    Optional<ShardMetrics> trained = owner.trainer().train(batch, 0, this::isStopped);
    if (trained.isPresent()) {
      long nanos = ticker.getAsLong() - suspendedNanos - startNanos;
      extraBatchNanos += nanos;
      extraBatches.add(
          BatchMetrics.ofShards(
              batch, 0, owner.trainer().batchSizeOf(batch, 0), List.of(trained.get())));
      adaptive.batchTrainedAlone(nanos, owner.trainer().typicalStepNanos());
    }
    return trained.isPresent();
  }

  /**
   * Adds the shares from the last to the first, whoever learns them. The first one thus stays in
   * the network, with those of its moments that are not averaged. After a late helper's share it is
   * learned again, because setting it aside would take 12 bytes a parameter.
   */
  private boolean averageInFixedOrder(int helperCount, long sendingNanos) throws IOException {
    for (int shard = round.shardCount() - 1; shard > helperCount; shard--) {
      if (!addLocally(shard)) {
        return false;
      }
    }
    return trainLocally(0) && collectHelperResults(helperCount, sendingNanos) && addLocally(0);
  }

  private boolean addLocally(int shard) throws IOException {
    if (shardInNetwork != shard && !trainLocally(shard)) {
      return false;
    }
    addNetworkToAverage(round.fraction(shard));
    return true;
  }

  private void addNetworkToAverage(double weight) {
    owner.averager().startShard(weight);
    owner.averager().finishShard(owner.network().liveState());
  }

  private boolean collectHelperResults(int helperCount, long sendingNanos) throws IOException {
    long deadline =
        ticker.getAsLong() + 2 * sendingNanos + slowestShardNanos + TIMEOUT_MARGIN.toNanos();
    for (int shard = helperCount; shard > 0; shard--) {
      Duration timeout = Duration.ofNanos(Math.max(0, deadline - ticker.getAsLong()));
      owner.averager().startShard(round.fraction(shard));
      Optional<ShardMetrics> result =
          helpers.awaitResult(shard, timeout, this::isStopped, owner.averager());
      if (result.isPresent()) {
        metrics[shard] = result.get();
      } else if (isStopped() || !trainLocally(shard)) {
        return false;
      }
      owner.averager().finishShard(owner.network().liveState());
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

  /** Passes the question on, and excludes the time for which it suspends the training. */
  private boolean isStopped() {
    long startNanos = ticker.getAsLong();
    boolean stop = stopped.getAsBoolean();
    suspendedNanos += ticker.getAsLong() - startNanos;
    return stop;
  }
}
