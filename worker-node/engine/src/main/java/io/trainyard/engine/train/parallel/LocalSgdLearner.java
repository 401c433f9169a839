package io.trainyard.engine.train.parallel;

import io.trainyard.engine.model.LearningNetwork;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.engine.train.parallel.HelperWorkers.RoundTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Learns whole rounds of local SGD (Stich, 2019): the first share itself, the others through
 * helpers. It learns a share itself if no helper took it or its result is late, so a round's result
 * does not depend on the helpers. Not thread-safe.
 */
public final class LocalSgdLearner implements AutoCloseable {
  /** A helper may take twice as long as the owner needed to send and learn a share, plus this. */
  private static final Duration GRACE = Duration.ofMillis(500);

  private final LearningNetwork network;
  private final ShareLearner learner;
  private final HelperWorkers helpers;
  private final PhaseTimer timer;
  private final LongSupplier ticker;
  private @Nullable Buffers buffers;

  /** All that a round needs beside the network: 16 to 20 bytes for each parameter. */
  private record Buffers(NetworkState start, ParameterAverager mean) {}

  /**
   * @param timer receives the time for exchanging networks as part of the training
   */
  public LocalSgdLearner(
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
    Exchange exchange = new Exchange(round, copyStart(), stopped);
    if (!exchange.run()) {
      network.restore(exchange.start);
      return Optional.empty();
    }
    long nanos = ticker.getAsLong() - started - exchange.suspendedNanos;
    long exchangeNanos = Math.max(0, nanos - exchange.learningNanos);
    timer.add(TrainingPhase.TRAIN, exchangeNanos);
    helpers.roundDone(new RoundTimes(round, nanos, exchangeNanos));
    return Optional.of(batches(round, List.of(exchange.losses)));
  }

  private Buffers copyStart() {
    NetworkState now = network.liveState();
    if (buffers == null) {
      buffers =
          new Buffers(network.state(), new ParameterAverager(new AveragedNumbers(now).length()));
      return buffers;
    }
    NetworkState old = buffers.start();
    old.parameters().set(now.parameters());
    old.updater().set(now.updater());
    NetworkState start =
        new NetworkState(old.parameters(), old.updater(), now.iteration(), now.epoch());
    buffers = new Buffers(start, buffers.mean());
    return buffers;
  }

  /** Frees the memory for rounds until the next one. */
  @Override
  public void close() {
    if (buffers != null) {
      buffers.start().release();
      buffers.mean().release();
      buffers = null;
    }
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
    private static final int NONE = -1;

    private final Round round;
    private final NetworkState start;
    private final BooleanSupplier stopped;
    private final ParameterAverager mean;
    private final double[][] losses;
    private int learnedLast = NONE;
    private long learningNanos;
    private long longestShareNanos;
    private long suspendedNanos;

    Exchange(Round round, Buffers buffers, BooleanSupplier stopped) {
      this.round = round;
      this.start = buffers.start();
      this.mean = buffers.mean();
      this.stopped = stopped;
      this.losses = new double[round.shares()][0];
    }

    /** Passes the question on, and excludes the time for which it suspends the training. */
    private boolean isStopped() {
      long from = ticker.getAsLong();
      boolean stop = stopped.getAsBoolean();
      suspendedNanos += ticker.getAsLong() - from;
      return stop;
    }

    /**
     * Adds the shares from the last to the first, whoever learns them. The first one thus stays in
     * the network, with those of its moments that are not averaged.
     *
     * @return false if stopped
     */
    boolean run() throws IOException {
      long from = ticker.getAsLong();
      int taken = helpers.start(round, start);
      long sendingNanos = ticker.getAsLong() - from;
      mean.start(round.shares());
      for (int share = round.shares() - 1; share > taken; share--) {
        if (!learnHere(share)) {
          return false;
        }
        mean.endShare(network.liveState());
      }
      if (!learnHere(0) || !collect(taken, 2 * sendingNanos + longestShareNanos)) {
        return false;
      }
      // After a late helper's share. Setting the first one aside would take 12 bytes a parameter.
      if (learnedLast != 0 && !learnHere(0)) {
        return false;
      }
      NetworkState own = network.liveState();
      mean.endShare(own);
      mean.writeTo(own);
      network.restore(own);
      return true;
    }

    /** Adds the shares of the helpers; returns false if stopped. */
    private boolean collect(int taken, long expectedNanos) throws IOException {
      long deadline = ticker.getAsLong() + expectedNanos + GRACE.toNanos();
      for (int share = taken; share > 0; share--) {
        Duration patience = Duration.ofNanos(Math.max(0, deadline - ticker.getAsLong()));
        Optional<double[]> result = helpers.awaitResult(share, patience, this::isStopped, mean);
        if (result.isPresent()) {
          losses[share] = result.get();
        } else if (isStopped() || !learnHere(share)) {
          return false;
        }
        mean.endShare(network.liveState());
      }
      return true;
    }

    private boolean learnHere(int share) throws IOException {
      if (learnedLast != NONE) {
        network.restore(start);
      }
      learnedLast = share;
      long from = ticker.getAsLong() - suspendedNanos;
      Optional<double[]> learned = learner.learn(round, share, this::isStopped);
      long nanos = ticker.getAsLong() - suspendedNanos - from;
      learningNanos += nanos;
      longestShareNanos = Math.max(longestShareNanos, nanos);
      learned.ifPresent(result -> losses[share] = result);
      return learned.isPresent();
    }
  }
}
