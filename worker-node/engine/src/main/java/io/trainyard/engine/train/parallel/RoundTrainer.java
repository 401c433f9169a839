package io.trainyard.engine.train.parallel;

import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.engine.train.merging.AveragedState;
import io.trainyard.engine.train.merging.ParameterAverager;
import io.trainyard.engine.train.parallel.HelperWorkers.RoundTimes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Trains on one {@link Round} at a time. A round with one shard, as on a single computer, goes
 * straight to the {@link ShardTrainer}. Not thread-safe.
 *
 * <p>A round with several shards is local SGD (Stich, 2019): the owner trains on the first shard,
 * helpers train on the others, and their parameters are averaged. The owner also trains on a shard
 * that no helper took or whose result is late, so no item is skipped.
 */
public final class RoundTrainer implements AutoCloseable {

  private final TrainableNetwork network;
  private final ShardTrainer shardTrainer;
  private final HelperWorkers helpers;
  private final PhaseTimer timer;
  private final LongSupplier ticker;
  private @Nullable Buffers buffers;

  /** The memory that a round with helpers needs beside the network: 8 to 20 bytes a parameter. */
  private record Buffers(NetworkState start, ParameterAverager mean) {}

  /** The timer counts the exchange of parameters as training time. */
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
   * Trains on a round and leaves the resulting parameters in the network.
   *
   * @param outerRate see {@link RoundScaling#outerRate}
   * @param stopped asked before each step except the first
   * @return the metrics of each batch; empty if stopped. The network is then as before the round.
   */
  public Optional<List<BatchMetrics>> train(Round round, float outerRate, BooleanSupplier stopped)
      throws IOException {
    double baseRate = network.learningRate();
    try {
      return round.shardCount() == 1
          ? trainAlone(round, stopped)
          : trainWithHelpers(round, outerRate, stopped);
    } finally {
      network.setLearningRate(baseRate);
    }
  }

  private Optional<List<BatchMetrics>> trainAlone(Round round, BooleanSupplier stopped)
      throws IOException {
    return shardTrainer.train(round, 0, stopped).map(metrics -> batches(round, List.of(metrics)));
  }

  private Optional<List<BatchMetrics>> trainWithHelpers(
      Round round, float outerRate, BooleanSupplier stopped) throws IOException {
    long started = ticker.getAsLong();
    Buffers roundBuffers = copyStart();
    long sending = ticker.getAsLong();
    int taken = helpers.startRound(round, roundBuffers.start());
    LocalSgdRound localSgd =
        new LocalSgdRound(
            round,
            new LocalSgdRound.Owner(
                network, shardTrainer, roundBuffers.start(), roundBuffers.mean()),
            helpers,
            stopped,
            ticker);
    if (!localSgd.train(taken, ticker.getAsLong() - sending, outerRate)) {
      network.restore(roundBuffers.start());
      return Optional.empty();
    }
    RoundTimes times = localSgd.timesSince(started);
    timer.add(TrainingPhase.TRAIN, times.exchangeNanos());
    helpers.roundDone(times);
    return Optional.of(batches(round, localSgd.metrics()));
  }

  private Buffers copyStart() {
    NetworkState now = network.liveState();
    if (buffers == null) {
      NetworkState copy =
          new NetworkState(
              now.parameters().copy(), now.optimizerState().copy(), now.iteration(), now.epoch());
      buffers = new Buffers(copy, new ParameterAverager(AveragedState.length(now)));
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

  /** Frees the buffers; the next round with helpers allocates them again. */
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
