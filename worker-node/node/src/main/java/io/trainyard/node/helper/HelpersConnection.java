package io.trainyard.node.helper;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.parallel.AveragedState;
import io.trainyard.engine.train.parallel.HelperWorkers.ParameterSink;
import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Exchanges messages with the helpers of one attempt. While Redis fails, it does nothing, and tries
 * again after growing pauses. Not thread-safe.
 */
final class HelpersConnection {
  private final WorkerExchange exchange;
  private final ExchangeKeys keys;
  private final ExchangeBackoff redis;
  private final List<ExchangeArray> stored = new ArrayList<>();
  private int resultLength;

  HelpersConnection(WorkerExchange exchange, ExchangeKeys keys, LongSupplier nanoTime) {
    this.exchange = exchange;
    this.keys = keys;
    this.redis = new ExchangeBackoff(keys.runId(), nanoTime);
  }

  /**
   * Stores the network from which the helpers start a round, instead of the previous round's.
   *
   * @param results the number of helpers that will store one
   */
  void publish(long round, NetworkState network, int results) {
    deleteArrays();
    resultLength = new AveragedState(network).length();
    store(keys.parameters(round, network.parameters().length()), network.parameters());
    store(keys.moments(round, network.optimizerState().length()), network.optimizerState());
    for (int share = 1; share <= results; share++) {
      stored.add(keys.result(round, share, resultLength));
    }
  }

  private void store(ExchangeArray array, FloatArray values) {
    stored.add(array);
    redis.run(() -> array.store(exchange, values::get));
  }

  /** Passes on the parameters that a helper has stored; returns whether they were complete. */
  boolean fetchResult(long round, int share, ParameterSink into) {
    return redis
        .query(() -> keys.result(round, share, resultLength).fetch(exchange, into))
        .orElse(false);
  }

  /** A late result would take the room of the next rounds until it expires. */
  void discardResult(long round, int share) {
    stored.add(keys.result(round, share, resultLength));
  }

  void send(String worker, HelperMessage message) {
    byte[] packet = message.encode();
    redis.run(() -> exchange.push(keys.helperInbox(worker), packet));
  }

  void send(String worker, MessageEnvelope parcel) {
    redis.run(() -> parcel.send(exchange, keys.helperInbox(worker)));
  }

  /** The next message; empty if none arrives in time or Redis fails. */
  Optional<MessageEnvelope> receive(Duration patience) {
    return redis
        .query(() -> MessageEnvelope.receive(exchange, keys.ownerInbox(), patience))
        .flatMap(parcel -> parcel);
  }

  /** Whether Redis has failed and is not tried yet. */
  boolean isPaused() {
    return redis.isPaused();
  }

  /** Deletes what is left in Redis. */
  void clear() {
    deleteArrays();
    redis.run(() -> exchange.delete(keys.ownerInbox()));
  }

  private void deleteArrays() {
    if (!stored.isEmpty()) {
      redis.run(() -> ExchangeArray.delete(exchange, stored.stream()));
      stored.clear();
    }
  }
}
