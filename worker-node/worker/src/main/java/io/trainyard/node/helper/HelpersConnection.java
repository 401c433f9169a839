package io.trainyard.node.helper;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.merging.AveragedState;
import io.trainyard.engine.train.parallel.HelperWorkers.ParameterSink;
import io.trainyard.store.cache.Inbox;
import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The owner's connection to the helpers of one attempt. While Redis fails, it sends and receives
 * nothing; see {@link ExchangeBackoff}. Not thread-safe.
 */
public final class HelpersConnection {
  private final WorkerExchange exchange;
  private final ExchangeKeys keys;
  private final ExchangeBackoff backoff;
  private final Inbox inbox;
  private final List<ExchangeArray> arraysToDelete = new ArrayList<>();
  private int resultLength;

  public HelpersConnection(WorkerExchange exchange, ExchangeKeys keys, LongSupplier nanoTime) {
    this.exchange = exchange;
    this.keys = keys;
    this.inbox = exchange.listen(keys.ownerInbox());
    this.backoff = new ExchangeBackoff(keys.runId(), nanoTime);
  }

  /**
   * Stores the network from which fixed helpers start a round, and deletes the previous round's
   * arrays.
   */
  void publish(long roundNumber, NetworkState network, int helperCount) {
    deleteArrays();
    resultLength = AveragedState.length(network);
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

  /** Passes a fixed helper's stored result to the sink, and returns whether it was complete. */
  boolean fetchResult(long roundNumber, int shard, ParameterSink sink) {
    return backoff
        .query(() -> keys.result(roundNumber, shard, resultLength).fetch(exchange, sink))
        .orElse(false);
  }

  /** Marks a late result for deletion. It would otherwise occupy Redis until it expires. */
  void discardResult(long roundNumber, int shard) {
    arraysToDelete.add(keys.result(roundNumber, shard, resultLength));
  }

  public void send(String worker, HelperMessage message) {
    byte[] packet = message.encode();
    backoff.run(() -> exchange.push(keys.helperInbox(worker), packet));
  }

  public void send(String worker, MessageEnvelope envelope) {
    backoff.run(() -> envelope.send(exchange, keys.helperInbox(worker)));
  }

  /** Returns the next message, or empty if none arrives in time or Redis fails. */
  public Optional<MessageEnvelope> receive(Duration timeout) {
    return backoff.query(() -> inbox.poll(timeout).map(this::unpack)).flatMap(envelope -> envelope);
  }

  private MessageEnvelope unpack(byte[] packet) {
    return MessageEnvelope.read(exchange, keys.ownerInbox(), packet);
  }

  /** Returns whether requests are being skipped because Redis has failed. */
  boolean isPaused() {
    return backoff.isPaused();
  }

  /** Deletes the stored arrays and the owner's unread messages. */
  public void clear() {
    inbox.close();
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
