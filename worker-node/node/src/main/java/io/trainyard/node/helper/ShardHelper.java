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

/** Learns the shares that the owner of an attempt sends, and answers. For the training thread. */
final class ShardHelper {
  private final HelperTraining training;
  private final String workerId;
  private final WorkerExchange exchange;
  private final ExchangeKeys keys;
  private final LongSupplier nanoTime;

  /** The sum of the owner's changes, which is close to its parameters. */
  private @Nullable FloatArray replica;

  private long lastNumber;

  ShardHelper(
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

  void trainFixedShard(HelperMessage.TrainFixedShard job, BooleanSupplier stopped)
      throws IOException {
    if (!fetchStart(job, training.network())) {
      return;
    }
    Optional<ShardMetrics> metrics = training.trainer().train(job.round(), job.shard(), stopped);
    if (metrics.isPresent()) {
      storeResult(job, training.network().liveState());
      exchange.push(
          keys.ownerInbox(),
          new HelperMessage.FixedShardResult(
                  workerId, job.roundNumber(), job.shard(), metrics.get())
              .encode());
    }
  }

  /** Does not answer after a lost or incomplete message, so that the owner starts afresh. */
  void trainAdaptiveShard(
      HelperMessage.TrainAdaptiveShard job, QuantizedDelta ofOwner, BooleanSupplier stopped)
      throws IOException {
    if (job.reset()) {
      startAfresh(job.sequence());
    }
    FloatArray start = replica;
    if (start == null
        || job.sequence() != lastNumber + 1
        || ofOwner.bytes().length != QuantizedDelta.bytesFor(start.length())) {
      return;
    }
    lastNumber++;
    NetworkState live = training.network().liveState();
    ofOwner.addTo(start);
    ofOwner.addTo(live.parameters());
    training.network().restore(live);
    long from = nanoTime.getAsLong();
    training
        .trainer()
        .train(job.round(), job.shard(), stopped)
        .ifPresent(metrics -> sendChange(start, metrics, nanoTime.getAsLong() - from));
  }

  /** Replaces the parameters, so no share can follow. */
  void predict(HelperMessage.Predict job, BooleanSupplier stopped) throws IOException {
    NetworkState live = training.network().liveState();
    if (!keys.finalParameters(live.parameters().length()).fetch(exchange, live.parameters()::put)) {
      return;
    }
    training.network().restore(live);
    for (int i = 0; i < job.ranges().size() && !stopped.getAsBoolean(); i++) {
      HelperMessage.ItemRange piece = job.ranges().get(i);
      float[] outputs = training.predictor().predict(piece.first(), piece.count());
      ByteBuffer bytes = ByteBuffer.allocate(outputs.length * Float.BYTES);
      bytes.asFloatBuffer().put(outputs);
      new MessageEnvelope(new HelperMessage.Predictions(piece), bytes.array())
          .send(exchange, keys.predictions());
    }
  }

  private void sendChange(FloatArray start, ShardMetrics metrics, long nanos) {
    FloatArray learned = training.network().liveState().parameters();
    QuantizedDelta change = QuantizedDelta.between(start, learned);
    new MessageEnvelope(
            new HelperMessage.AdaptiveShardResult(workerId, lastNumber, metrics, nanos),
            change.bytes())
        .send(exchange, keys.ownerInbox());
    // What the rounding has lost stays in the network, and so goes out with the next change.
    change.subtractFrom(learned);
  }

  private void startAfresh(long number) {
    NetworkState live = training.network().liveState();
    live.parameters().clear();
    live.optimizerState().clear();
    // Adam corrects for empty moments only at low iteration counts; 0 would mean a new network.
    training.network().restore(new NetworkState(live.parameters(), live.optimizerState(), 1, 0));
    if (replica == null) {
      replica = FloatArray.allocate(live.parameters().length());
    }
    replica.clear();
    lastNumber = number - 1;
  }

  /**
   * Returns false if the round is over, or Redis has evicted a part of its network. The network is
   * then a mixture until the next round replaces it.
   */
  private boolean fetchStart(HelperMessage.TrainFixedShard job, TrainableNetwork network) {
    NetworkState live = network.liveState();
    FloatArray parameters = live.parameters();
    FloatArray moments = live.optimizerState();
    boolean complete =
        keys.parameters(job.roundNumber(), parameters.length()).fetch(exchange, parameters::put)
            && keys.moments(job.roundNumber(), moments.length()).fetch(exchange, moments::put);
    if (complete) {
      network.restore(
          new NetworkState(parameters, moments, job.iteration(), job.round().epoch() - 1));
    }
    return complete;
  }

  private void storeResult(HelperMessage.TrainFixedShard job, NetworkState learned) {
    int parameters = learned.parameters().length();
    int moments = learned.optimizerState().length();
    AveragedState result = new AveragedState(learned);
    if ((long) result.length() * job.round().shardCount() + moments > ExchangeArray.MAX_FLOATS) {
      // Redis has no room for both. A helper that has not read the start by now is late anyway.
      ExchangeArray.delete(
          exchange,
          Stream.of(
              keys.parameters(job.roundNumber(), parameters),
              keys.moments(job.roundNumber(), moments)));
    }
    keys.result(job.roundNumber(), job.shard(), result.length()).store(exchange, result::get);
  }

  void close() {
    training.close().run();
    if (replica != null) {
      replica.release();
    }
  }
}
