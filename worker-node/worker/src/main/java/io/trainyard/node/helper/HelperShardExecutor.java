package io.trainyard.node.helper;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.train.merging.AveragedState;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.node.choice.WorkerLimit;
import io.trainyard.store.cache.WorkerExchange;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Runs on a helper that has loaded the dataset, for a run with {@code --workers}: it trains shards
 * and sends the results back. Only the training thread uses it.
 */
final class HelperShardExecutor {
  private final HelperTraining training;
  private final String workerId;
  private final WorkerExchange exchange;
  private final ExchangeKeys keys;

  HelperShardExecutor(
      HelperTraining training, String workerId, WorkerExchange exchange, ExchangeKeys keys) {
    this.training = training;
    this.workerId = workerId;
    this.exchange = exchange;
    this.keys = keys;
  }

  void trainFixedShard(HelperMessage.TrainFixedShard request, BooleanSupplier stopped)
      throws IOException {
    if (!fetchStart(request, training.network())) {
      return;
    }
    Optional<ShardMetrics> metrics =
        training.trainer().train(request.round(), request.shard(), stopped);
    if (metrics.isPresent()) {
      storeResult(request, training.trainer().averagedState());
      exchange.push(
          keys.ownerInbox(),
          new HelperMessage.FixedShardResult(
                  workerId, request.roundNumber(), request.shard(), metrics.get())
              .encode());
    }
  }

  /**
   * Loads the state from which the round starts. Returns false if the round is over or Redis has
   * evicted a piece. The network is then partly overwritten until the next round replaces it.
   */
  private boolean fetchStart(HelperMessage.TrainFixedShard request, TrainableNetwork network) {
    NetworkState live = network.liveState();
    FloatArray parameters = live.parameters();
    FloatArray moments = live.optimizerState();
    boolean complete =
        keys.parameters(request.roundNumber(), parameters.length()).fetch(exchange, parameters::put)
            && keys.moments(request.roundNumber(), moments.length()).fetch(exchange, moments::put);
    if (complete) {
      network.restore(
          new NetworkState(parameters, moments, request.iteration(), request.round().epoch() - 1));
    }
    return complete;
  }

  private void storeResult(HelperMessage.TrainFixedShard request, AveragedState result) {
    NetworkState trained = result.state();
    int parameters = trained.parameters().length();
    int moments = trained.optimizerState().length();
    int length = AveragedState.length(trained);
    if ((long) length * request.round().shardCount() + moments > WorkerLimit.MAX_EXCHANGED_FLOATS) {
      // Redis has no room for both the start and the results. A helper that has not read the start
      // by now is late anyway.
      ExchangeArray.delete(
          exchange,
          Stream.of(
              keys.parameters(request.roundNumber(), parameters),
              keys.moments(request.roundNumber(), moments)));
    }
    keys.result(request.roundNumber(), request.shard(), length).store(exchange, result::get);
  }

  void close() {
    training.close().run();
  }
}
