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
  private final ExchangeBackoff backoff;
  private final List<ExchangeArray> arraysToDelete = new ArrayList<>();
  private int resultLength;

  HelpersConnection(WorkerExchange exchange, ExchangeKeys keys, LongSupplier nanoTime) {
    this.exchange = exchange;
    this.keys = keys;
    this.backoff = new ExchangeBackoff(keys.runId(), nanoTime);
  }

  /**
   * Stores the network from which the helpers start a round, instead of the previous round's.
   *
   * @param helperCount the number of helpers that will store one
   */
  void publish(long roundNumber, NetworkState network, int helperCount) {
    deleteArrays();
    resultLength = new AveragedState(network).length();
    store(keys.parameters(roundNumber, network.parameters().length()), network.parameters());
    store(keys.moments(roundNumber, network.optimizerState().length()), network.optimizerState());
    for (int shard = 1; shard <= helperCount; shard++) {
      arraysToDelete.add(keys.result(roundNumber, shard, resultLength));
    }
  }

  private void store(ExchangeArray array, FloatArray values) {
    arraysToDelete.add(array);
    backoff.run(() -> array.store(exchange, values::get));
  }

  /** Passes on the parameters that a helper has stored; returns whether they were complete. */
  boolean fetchResult(long roundNumber, int shard, ParameterSink sink) {
    return backoff
        .query(() -> keys.result(roundNumber, shard, resultLength).fetch(exchange, sink))
        .orElse(false);
  }

  /** A late result would take the room of the next rounds until it expires. */
  void discardResult(long roundNumber, int shard) {
    arraysToDelete.add(keys.result(roundNumber, shard, resultLength));
  }

  void send(String worker, HelperMessage message) {
    byte[] packet = message.encode();
    backoff.run(() -> exchange.push(keys.helperInbox(worker), packet));
  }

  void send(String worker, MessageEnvelope envelope) {
    backoff.run(() -> envelope.send(exchange, keys.helperInbox(worker)));
  }

  /** The next message; empty if none arrives in time or Redis fails. */
  Optional<MessageEnvelope> receive(Duration timeout) {
    return backoff
        .query(() -> MessageEnvelope.receive(exchange, keys.ownerInbox(), timeout))
        .flatMap(envelope -> envelope);
  }

  /** Whether Redis has failed and is not tried yet. */
  boolean isPaused() {
    return backoff.isPaused();
  }

  /** Deletes what is left in Redis. */
  void clear() {
    deleteArrays();
    backoff.run(() -> exchange.delete(keys.ownerInbox()));
  }

  private void deleteArrays() {
    if (!arraysToDelete.isEmpty()) {
      backoff.run(() -> ExchangeArray.delete(exchange, arraysToDelete.stream()));
      arraysToDelete.clear();
    }
  }
}
