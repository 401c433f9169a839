package io.trainyard.engine.train;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.LearningNetwork;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.HelperWorkers.RoundTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Learns whole rounds: the first share itself, the others through helpers. It learns a share itself
 * if no helper took it or its result is late, so a round's result does not depend on the helpers.
 * Not thread-safe.
 */
public final class RoundLearner {
  /** A helper may take twice as long as the training needed for its own share, plus this. */
  private static final Duration GRACE = Duration.ofMillis(500);

  private final LearningNetwork network;
  private final ShareLearner learner;
  private final HelperWorkers helpers;
  private final PhaseTimer timer;
  private final LongSupplier ticker;

  /**
   * @param timer receives the time for exchanging networks as part of the training
   */
  public RoundLearner(
      LearningNetwork network,
      ShareLearner learner,
      HelperWorkers helpers,
      PhaseTimer timer,
      LongSupplier ticker) {
    this.timer = timer;
    this.network = network;
    this.learner = learner;
    this.helpers = helpers;
    this.ticker = ticker;
  }

  /**
   * Learns a round and leaves its result in the network.
   *
   * @param stopped called before each iteration except the first
   * @return the learned batches; empty if stopped, and then the network is as before the round
   */
  public Optional<List<LearnedBatch>> learn(Round round, BooleanSupplier stopped)
      throws IOException {
    double usualRate = network.learningRate();
    try {
      return round.shares() == 1
          ? learner.learn(round, 0, stopped).map(losses -> batches(round, List.of(losses)))
          : learnShares(round, stopped);
    } finally {
      network.setLearningRate(usualRate);
    }
  }

  private Optional<List<LearnedBatch>> learnShares(Round round, BooleanSupplier stopped)
      throws IOException {
    long started = ticker.getAsLong();
    NetworkState start = network.state();
    Exchange exchange = new Exchange(round, start, stopped);
    Optional<List<ShareResult>> results = exchange.run();
    if (results.isEmpty()) {
      network.restore(start);
      return Optional.empty();
    }
    network.restore(exchange.averaged(results.get()));
    long nanos = ticker.getAsLong() - started - exchange.suspendedNanos;
    long exchangeNanos = Math.max(0, nanos - exchange.learningNanos);
    timer.add(TrainingPhase.TRAIN, exchangeNanos);
    helpers.roundDone(new RoundTimes(round, nanos, exchangeNanos));
    return Optional.of(batches(round, results.get().stream().map(ShareResult::losses).toList()));
  }

  private List<LearnedBatch> batches(Round round, List<double[]> lossesOfShares) {
    List<LearnedBatch> batches = new ArrayList<>();
    for (int i = 0; i < round.iterations(); i++) {
      int items = learner.itemsOf(round, i);
      double sum = 0;
      for (int share = 0; share < round.shares(); share++) {
        int from = round.shareStart(items, share);
        int to = round.shareStart(items, share + 1);
        sum += lossesOfShares.get(share)[i] * (to - from);
      }
      batches.add(
          new LearnedBatch(items, round.shares() == 1 ? lossesOfShares.get(0)[i] : sum / items));
    }
    return batches;
  }

  /** One round with helpers. */
  private final class Exchange {
    private final Round round;
    private final NetworkState start;
    private final BooleanSupplier stopped;
    private final @Nullable ShareResult[] results;
    private @Nullable NetworkState afterOwnShare;
    private long learningNanos;
    private long longestShareNanos;
    private long suspendedNanos;

    Exchange(Round round, NetworkState start, BooleanSupplier stopped) {
      this.round = round;
      this.start = start;
      this.stopped = stopped;
      this.results = new ShareResult[round.shares()];
    }

    /** Passes the question on, and excludes the time for which it suspends the training. */
    private boolean isStopped() {
      long from = ticker.getAsLong();
      boolean stop = stopped.getAsBoolean();
      suspendedNanos += ticker.getAsLong() - from;
      return stop;
    }

    /** Returns the results of all shares, or empty if stopped. */
    Optional<List<ShareResult>> run() throws IOException {
      Set<Integer> taken = helpers.start(round, start);
      for (int share = 0; share < round.shares(); share++) {
        if (!taken.contains(share) && !learnHere(share)) {
          return Optional.empty();
        }
      }
      long deadline = ticker.getAsLong() + longestShareNanos + GRACE.toNanos();
      for (int share = nextMissing(); share >= 0; share = nextMissing()) {
        Duration patience = Duration.ofNanos(Math.max(0, deadline - ticker.getAsLong()));
        Optional<ShareResult> result = helpers.awaitResult(patience, this::isStopped);
        if (result.isPresent()) {
          results[result.get().share()] = result.get();
        } else if (isStopped() || !learnHere(share)) {
          return Optional.empty();
        }
      }
      return Optional.of(Arrays.stream(results).map(Objects::requireNonNull).toList());
    }

    /**
     * The mean of all shares' parameters, added in a fixed order, with the optimizer's moments of
     * the first share: averaging those, too, would gain nothing and triple what helpers send.
     */
    NetworkState averaged(List<ShareResult> shares) {
      float[] mean = new float[start.parameters().length()];
      for (ShareResult share : shares) {
        float[] parameters = share.parameters();
        for (int i = 0; i < mean.length; i++) {
          mean[i] += parameters[i];
        }
      }
      float factor = 1f / shares.size();
      for (int i = 0; i < mean.length; i++) {
        mean[i] *= factor;
      }
      NetworkState own = Objects.requireNonNull(afterOwnShare);
      return new NetworkState(FloatArray.of(mean), own.updater(), own.iteration(), own.epoch());
    }

    private int nextMissing() {
      return Arrays.asList(results).indexOf(null);
    }

    private boolean learnHere(int share) throws IOException {
      if (share > 0) {
        keepMoments();
        network.restore(start);
      }
      long from = ticker.getAsLong() - suspendedNanos;
      Optional<double[]> losses = learner.learn(round, share, this::isStopped);
      if (losses.isEmpty()) {
        return false;
      }
      long nanos = ticker.getAsLong() - suspendedNanos - from;
      learningNanos += nanos;
      longestShareNanos = Math.max(longestShareNanos, nanos);
      float[] parameters = network.parameters();
      if (share == 0) {
        afterOwnShare = network.stateWith(parameters, new float[0]);
      }
      results[share] = new ShareResult(share, parameters, losses.get());
      return true;
    }

    /**
     * The moments of the first share stay in the network unless another share is learned here, so
     * they are copied only then.
     */
    private void keepMoments() {
      NetworkState own = Objects.requireNonNull(afterOwnShare);
      if (own.updater().length() == 0) {
        afterOwnShare = network.state();
      }
    }
  }
}
