package io.trainyard.node.helper;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.train.parallel.AveragedState;
import io.trainyard.engine.train.parallel.QuantizedDelta;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.store.cache.WorkerExchange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs on a helper that has loaded the dataset, and does what the owner asks: it trains shards,
 * predicts items, and sends the results back. Only the training thread uses it.
 */
final class HelperShardExecutor {
  private final HelperTraining training;
  private final String workerId;
  private final WorkerExchange exchange;
  private final ExchangeKeys keys;
  private final LongSupplier nanoTime;

  /**
   * The sum of the owner's deltas, which equals the replica in the owner's {@link RecruitedHelper}.
   * The network differs from it by the quantization error that this helper has not sent yet.
   */
  private @Nullable FloatArray replica;

  private long lastSequence;

  HelperShardExecutor(
      HelperTraining training,
      String workerId,
      WorkerExchange exchange,
      ExchangeKeys keys,
      LongSupplier nanoTime) {
    this.training = training;
    this.workerId = workerId;
    this.exchange = exchange;
    this.keys = keys;
    this.nanoTime = nanoTime;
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
   * Applies the owner's delta, trains the shard, and sends this helper's delta. After a lost or
   * incomplete message it sends nothing, so the owner times out and later resets this helper.
   */
  void trainAdaptiveShard(
      HelperMessage.TrainAdaptiveShard request, QuantizedDelta ownerDelta, BooleanSupplier stopped)
      throws IOException {
    if (request.reset()) {
      reset(request.sequence());
    }
    FloatArray start = replica;
    if (start == null
        || request.sequence() != lastSequence + 1
        || ownerDelta.bytes().length != QuantizedDelta.bytesFor(start.length())) {
      return;
    }
    lastSequence++;
    NetworkState live = training.network().liveState();
    ownerDelta.addTo(start);
    ownerDelta.addTo(live.parameters());
    training.network().restore(live);
    long startNanos = nanoTime.getAsLong();
    training
        .trainer()
        .train(request.round(), request.shard(), stopped)
        .ifPresent(metrics -> sendDelta(start, metrics, nanoTime.getAsLong() - startNanos));
  }

  /**
   * Predicts items with the final model. That overwrites the parameters, so no shard can follow.
   */
  void predict(HelperMessage.Predict request, BooleanSupplier stopped) throws IOException {
    NetworkState live = training.network().liveState();
    if (!keys.finalParameters(live.parameters().length()).fetch(exchange, live.parameters()::put)) {
      return;
    }
    training.network().restore(live);
    for (int i = 0; i < request.ranges().size() && !stopped.getAsBoolean(); i++) {
      HelperMessage.ItemRange range = request.ranges().get(i);
      float[] outputs = training.predictor().predict(range.first(), range.count());
      ByteBuffer bytes = ByteBuffer.allocate(outputs.length * Float.BYTES);
      bytes.asFloatBuffer().put(outputs);
      new MessageEnvelope(new HelperMessage.Predictions(range), bytes.array())
          .send(exchange, keys.predictions());
    }
  }

  private void sendDelta(FloatArray start, ShardMetrics metrics, long nanos) {
    FloatArray trained = training.network().liveState().parameters();
    QuantizedDelta delta = QuantizedDelta.between(start, trained);
    new MessageEnvelope(
            new HelperMessage.AdaptiveShardResult(workerId, lastSequence, metrics, nanos),
            delta.bytes())
        .send(exchange, keys.ownerInbox());
    // Error feedback: the quantization error stays in the network, and goes out with the next
    // delta.
    delta.subtractFrom(trained);
  }

  private void reset(long sequence) {
    NetworkState live = training.network().liveState();
    live.parameters().clear();
    live.optimizerState().clear();
    // The moments are zero again, so the iteration count restarts for Adam's bias correction. It
    // restarts at 1, because at 0 Network.needsInitFromData would overwrite the owner's parameters.
    training.network().restore(new NetworkState(live.parameters(), live.optimizerState(), 1, 0));
    if (replica == null) {
      replica = FloatArray.allocate(live.parameters().length());
    }
    replica.clear();
    lastSequence = sequence - 1;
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
    if ((long) length * request.round().shardCount() + moments > ExchangeArray.MAX_FLOATS) {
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
    if (replica != null) {
      replica.release();
    }
  }
}
