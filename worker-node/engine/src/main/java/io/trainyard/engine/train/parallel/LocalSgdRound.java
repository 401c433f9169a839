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
  private static final Duration GRACE = Duration.ofMillis(500);

  private static final int NONE = -1;

  private final Round round;
  private final Owner owner;
  private final HelperWorkers helpers;
  private final BooleanSupplier stopped;
  private final LongSupplier ticker;
  private final ShardMetrics[] metrics;
  private final List<BatchMetrics> further = new ArrayList<>();
  private long furtherNanos;
  private int learnedLast = NONE;
  private long learningNanos;
  private long longestShareNanos;
  private long suspendedNanos;

  /** The start is a copy of the network before the round. */
  record Owner(
      TrainableNetwork network, ShardTrainer learner, NetworkState start, ParameterAverager mean) {}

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
   * @param taken the last share that a helper learns
   */
  boolean train(int taken, long sendingNanos, Iterator<Round> following) throws IOException {
    owner.mean().reset();
    boolean complete =
        helpers instanceof AdaptiveHelperWorkers adaptive
            ? addOwnFirst(adaptive)
                && addFurtherBatches(adaptive, following)
                && collect(taken, sendingNanos)
            : addInFixedOrder(taken, sendingNanos);
    if (complete) {
      NetworkState own = owner.network().liveState();
      owner.mean().writeTo(own);
      int iteration = owner.start().iteration() + round.iterations() + further.size();
      owner
          .network()
          .restore(
              new NetworkState(own.parameters(), own.optimizerState(), iteration, own.epoch()));
    }
    return complete;
  }

  List<ShardMetrics> metrics() {
    return List.of(metrics);
  }

  List<BatchMetrics> extraBatches() {
    return further;
  }

  /** Without the further batches. */
  RoundTimes timesSince(long started) {
    long nanos = ticker.getAsLong() - started - suspendedNanos - furtherNanos;
    return new RoundTimes(round, nanos, Math.max(0, nanos - learningNanos));
  }

  private boolean addOwnFirst(AdaptiveHelperWorkers adaptive) throws IOException {
    if (!addHere(0)) {
      return false;
    }
    FloatArray start = owner.start().parameters();
    adaptive.ownerShardTrained(
        new AdaptiveHelperWorkers.OwnerShard(
            start,
            start.distanceTo(owner.network().liveState().parameters()),
            metrics[0].meanLoss(),
            learningNanos,
            owner.learner().typicalStepNanos()));
    return true;
  }

  /** Nobody else learns these batches, so their change counts in full. */
  private boolean addFurtherBatches(AdaptiveHelperWorkers adaptive, Iterator<Round> following)
      throws IOException {
    while (following.hasNext() && adaptive.hasTimeForExtraBatch()) {
      if (further.isEmpty()) {
        addNetwork(-1);
      }
      if (isStopped() || !learnFurther(adaptive, following.next())) {
        return false;
      }
    }
    if (!further.isEmpty()) {
      addNetwork(1);
    }
    return true;
  }

  private boolean learnFurther(AdaptiveHelperWorkers adaptive, Round batch) throws IOException {
    long from = ticker.getAsLong() - suspendedNanos;
    Optional<ShardMetrics> learned = owner.learner().train(batch, 0, this::isStopped);
    if (learned.isPresent()) {
      long nanos = ticker.getAsLong() - suspendedNanos - from;
      furtherNanos += nanos;
      further.add(
          BatchMetrics.ofShards(
              batch, 0, owner.learner().batchSizeOf(batch, 0), List.of(learned.get())));
      adaptive.batchTrainedAlone(nanos, owner.learner().typicalStepNanos());
    }
    return learned.isPresent();
  }

  /**
   * Adds the shares from the last to the first, whoever learns them. The first one thus stays in
   * the network, with those of its moments that are not averaged. After a late helper's share it is
   * learned again, because setting it aside would take 12 bytes a parameter.
   */
  private boolean addInFixedOrder(int taken, long sendingNanos) throws IOException {
    for (int share = round.shardCount() - 1; share > taken; share--) {
      if (!addHere(share)) {
        return false;
      }
    }
    return learnHere(0) && collect(taken, sendingNanos) && addHere(0);
  }

  private boolean addHere(int share) throws IOException {
    if (learnedLast != share && !learnHere(share)) {
      return false;
    }
    addNetwork(round.fraction(share));
    return true;
  }

  private void addNetwork(double weight) {
    owner.mean().startShard(weight);
    owner.mean().finishShard(owner.network().liveState());
  }

  private boolean collect(int taken, long sendingNanos) throws IOException {
    long deadline = ticker.getAsLong() + 2 * sendingNanos + longestShareNanos + GRACE.toNanos();
    for (int share = taken; share > 0; share--) {
      Duration patience = Duration.ofNanos(Math.max(0, deadline - ticker.getAsLong()));
      owner.mean().startShard(round.fraction(share));
      Optional<ShardMetrics> result =
          helpers.awaitResult(share, patience, this::isStopped, owner.mean());
      if (result.isPresent()) {
        metrics[share] = result.get();
      } else if (isStopped() || !learnHere(share)) {
        return false;
      }
      owner.mean().finishShard(owner.network().liveState());
    }
    return true;
  }

  private boolean learnHere(int share) throws IOException {
    if (learnedLast != NONE) {
      owner.network().restore(owner.start());
    }
    learnedLast = share;
    long from = ticker.getAsLong() - suspendedNanos;
    Optional<ShardMetrics> learned = owner.learner().train(round, share, this::isStopped);
    long nanos = ticker.getAsLong() - suspendedNanos - from;
    learningNanos += nanos;
    longestShareNanos = Math.max(longestShareNanos, nanos);
    learned.ifPresent(result -> metrics[share] = result);
    return learned.isPresent();
  }

  /** Passes the question on, and excludes the time for which it suspends the training. */
  private boolean isStopped() {
    long from = ticker.getAsLong();
    boolean stop = stopped.getAsBoolean();
    suspendedNanos += ticker.getAsLong() - from;
    return stop;
  }
}
