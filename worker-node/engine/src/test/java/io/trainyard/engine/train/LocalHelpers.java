package io.trainyard.engine.train;

import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.merging.AveragedState;
import io.trainyard.engine.train.parallel.BatchTrainer;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShardMetrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;

/** HelperWorkers in the same process, which can fail in the ways of a real one. */
final class LocalHelpers implements HelperWorkers {
  /** What happens to the results of a round. */
  enum Behaviour {
    ANSWERS,
    NEVER_ANSWERS,
    BREAKS_OFF,
    TAKES_NOTHING
  }

  private record Result(AveragedState parameters, ShardMetrics metrics) {}

  private final TrainingJob job;
  private final IntUnaryOperator shardsOfRound;
  private final List<Behaviour> behaviours;
  private final Map<Integer, Result> results = new HashMap<>();
  private Behaviour behaviour = Behaviour.ANSWERS;
  final List<RoundTimes> rounds = new ArrayList<>();
  int trainedShards;
  private int started;

  /**
   * Creates helpers that follow a script.
   *
   * @param shardsOfRound the number of shards for each round, counted from 0
   * @param behaviours one for each of the first rounds; the last one holds for all later rounds
   */
  LocalHelpers(TrainingJob job, IntUnaryOperator shardsOfRound, List<Behaviour> behaviours) {
    this.job = job;
    this.shardsOfRound = shardsOfRound;
    this.behaviours = behaviours;
  }

  @Override
  public int refreshAndCountWorkers(int current) {
    return shardsOfRound.applyAsInt(started);
  }

  @Override
  public int startRound(Round round, NetworkState network) {
    results.clear();
    behaviour = behaviours.get(Math.min(started, behaviours.size() - 1));
    started++;
    if (behaviour == Behaviour.TAKES_NOTHING) {
      return 0;
    }
    for (int shard = 1; shard < round.shardCount(); shard++) {
      if (behaviour != Behaviour.NEVER_ANSWERS) {
        results.put(shard, learn(round, shard, network));
      }
    }
    return round.shardCount() - 1;
  }

  private Result learn(Round round, int shard, NetworkState start) {
    Network network = Network.initialise(job.layout(), job.hyperparameters());
    network.restore(start);
    try (BatchTrainer trainer =
        new BatchTrainer(
            network, job.training(), job.hyperparameters(), new PhaseTimer(System::nanoTime))) {
      ShardMetrics metrics = trainer.train(round, shard, () -> false).orElseThrow();
      trainedShards++;
      return new Result(new AveragedState(network.copyState(), network.parameterGroups()), metrics);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Optional<ShardMetrics> awaitResult(
      int shard, Duration patience, BooleanSupplier stopped, ParameterSink parameters) {
    Result result = results.get(shard);
    if (result == null) {
      return Optional.empty();
    }
    int all = AveragedState.length(result.parameters().state());
    int end = behaviour == Behaviour.BREAKS_OFF ? all / 2 : all;
    float[] block = new float[1_000];
    for (int first = 0; first < end; first += block.length) {
      int length = Math.min(block.length, end - first);
      result.parameters().get(first, block, length);
      parameters.accept(first, block, length);
    }
    return end == all ? Optional.of(result.metrics()) : Optional.empty();
  }

  @Override
  public void roundDone(RoundTimes times) {
    rounds.add(times);
  }
}
