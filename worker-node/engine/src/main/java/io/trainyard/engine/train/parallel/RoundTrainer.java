package io.trainyard.engine.train.parallel;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.engine.train.parallel.HelperWorkers.RoundTimes;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Learns whole rounds of local SGD (Stich, 2019): the first share itself, the others through
 * helpers. It learns a share itself if no helper took it or its result is late, so no item is
 * skipped. Not thread-safe.
 */
public final class RoundTrainer implements AutoCloseable {

  private final TrainableNetwork network;
  private final ShardTrainer shardTrainer;
  private final HelperWorkers helpers;
  private final PhaseTimer timer;
  private final LongSupplier ticker;
  private @Nullable Buffers buffers;
  private @Nullable Started startedAhead;

  private record Started(Round round, int taken) {}

  /** All that a round needs beside the network: 8 to 20 bytes for each parameter. */
  private record Buffers(NetworkState start, ParameterAverager mean) {}

  /**
   * @param timer receives the time for exchanging networks as part of the training
   */
  public RoundTrainer(
      TrainableNetwork network,
      ShardTrainer shardTrainer,
      HelperWorkers helpers,
      PhaseTimer timer,
      LongSupplier ticker) {
    this.timer = timer;
    this.network = network;
    this.shardTrainer = shardTrainer;
    this.helpers = helpers;
    this.ticker = ticker;
  }

  /**
   * Learns a round and leaves its result in the network.
   *
   * @param following single batches, which the owner may learn while it waits for helpers
   * @param stopped called before each step except the first
   * @return the learned batches; empty if stopped, and then the network is as before the round
   */
  public Optional<List<BatchMetrics>> train(
      Round round, Iterator<Round> following, BooleanSupplier stopped) throws IOException {
    double baseRate = network.learningRate();
    try {
      return round.shardCount() == 1
          ? trainAlone(round, stopped)
          : trainWithHelpers(round, following, stopped);
    } finally {
      network.setLearningRate(baseRate);
      startedAhead = null;
    }
  }

  /** Lets the helpers begin the round that will probably be next. The network must not change. */
  public void startAhead(Round round) {
    startedAhead = new Started(round, helpers.startRound(round, network.liveState()));
  }

  private Optional<List<BatchMetrics>> trainAlone(Round round, BooleanSupplier stopped)
      throws IOException {
    long started = ticker.getAsLong();
    Optional<ShardMetrics> metrics = shardTrainer.train(round, 0, stopped);
    if (metrics.isPresent() && helpers instanceof AdaptiveHelperWorkers adaptive) {
      adaptive.batchTrainedAlone(ticker.getAsLong() - started, shardTrainer.typicalStepNanos());
    }
    return metrics.map(shardMetrics -> batches(round, List.of(shardMetrics)));
  }

  private Optional<List<BatchMetrics>> trainWithHelpers(
      Round round, Iterator<Round> following, BooleanSupplier stopped) throws IOException {
    long started = ticker.getAsLong();
    Buffers roundBuffers = copyStart();
    long sending = ticker.getAsLong();
    int taken =
        startedAhead != null && startedAhead.round().equals(round)
            ? startedAhead.taken()
            : helpers.startRound(round, roundBuffers.start());
    LocalSgdRound shared =
        new LocalSgdRound(
            round,
            new LocalSgdRound.Owner(
                network, shardTrainer, roundBuffers.start(), roundBuffers.mean()),
            helpers,
            stopped,
            ticker);
    if (!shared.train(taken, ticker.getAsLong() - sending, following)) {
      network.restore(roundBuffers.start());
      return Optional.empty();
    }
    RoundTimes times = shared.timesSince(started);
    timer.add(TrainingPhase.TRAIN, times.exchangeNanos());
    helpers.roundDone(times);
    return Optional.of(
        Stream.concat(batches(round, shared.metrics()).stream(), shared.extraBatches().stream())
            .toList());
  }

  private Buffers copyStart() {
    NetworkState now = network.liveState();
    if (helpers instanceof AdaptiveHelperWorkers) {
      // Each worker keeps its own moments.
      now = new NetworkState(now.parameters(), FloatArray.zeros(0), now.iteration(), now.epoch());
    }
    if (buffers == null) {
      NetworkState copy =
          new NetworkState(
              now.parameters().copy(), now.optimizerState().copy(), now.iteration(), now.epoch());
      buffers = new Buffers(copy, new ParameterAverager(new AveragedState(now).length()));
      return buffers;
    }
    NetworkState old = buffers.start();
    old.parameters().set(now.parameters());
    old.optimizerState().set(now.optimizerState());
    NetworkState start =
        new NetworkState(old.parameters(), old.optimizerState(), now.iteration(), now.epoch());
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

  private List<BatchMetrics> batches(Round round, List<ShardMetrics> shards) {
    return IntStream.range(0, round.iterations())
        .mapToObj(i -> BatchMetrics.ofShards(round, i, shardTrainer.batchSizeOf(round, i), shards))
        .toList();
  }
}
