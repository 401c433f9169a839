package io.trainyard.node.helper;

import io.lettuce.core.RedisException;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.AveragedNumbers;
import io.trainyard.engine.train.HelperWorkers.ParameterSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges messages with the helpers of one attempt. While Redis fails, it does nothing, and tries
 * again after growing pauses. Not thread-safe.
 */
final class HelpersConnection {
  private static final Logger LOG = LoggerFactory.getLogger(HelpersConnection.class);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
  private static final int MAX_DOUBLINGS = 5;

  private final WorkerExchange exchange;
  private final ExchangeKeys keys;
  private final LongSupplier nanoTime;
  private final List<StoredArray> stored = new ArrayList<>();
  private int resultLength;
  private long retryAt;
  private int failures;

  HelpersConnection(WorkerExchange exchange, ExchangeKeys keys, LongSupplier nanoTime) {
    this.exchange = exchange;
    this.keys = keys;
    this.nanoTime = nanoTime;
    this.retryAt = nanoTime.getAsLong();
  }

  /**
   * Stores the network from which the helpers start a round, instead of the previous round's.
   *
   * @param results the number of helpers that will store one
   */
  void publish(long round, NetworkState network, int results) {
    deleteArrays();
    resultLength = new AveragedNumbers(network).length();
    store(keys.parameters(round, network.parameters().length()), network.parameters());
    store(keys.moments(round, network.updater().length()), network.updater());
    for (int share = 1; share <= results; share++) {
      stored.add(keys.result(round, share, resultLength));
    }
  }

  private void store(StoredArray array, FloatArray values) {
    stored.add(array);
    unlessRedisFails(() -> array.store(exchange, values::get));
  }

  /** Passes on the parameters that a helper has stored; returns whether they were complete. */
  boolean fetchResult(long round, int share, ParameterSink into) {
    try {
      return !isPaused() && keys.result(round, share, resultLength).fetch(exchange, into);
    } catch (RedisException e) {
      pause(e);
      return false;
    }
  }

  /** A late result would take the room of the next rounds until it expires. */
  void discardResult(long round, int share) {
    stored.add(keys.result(round, share, resultLength));
  }

  void send(String worker, HelperMessage message) {
    byte[] packet = message.encode();
    unlessRedisFails(() -> exchange.push(keys.helper(worker), packet));
  }

  /** The next message; empty if none arrives in time or Redis fails. */
  Optional<HelperMessage> receive(Duration patience) {
    if (isPaused()) {
      return Optional.empty();
    }
    try {
      Optional<HelperMessage> packet =
          exchange.pop(keys.owner(), patience).map(HelperMessage::decode);
      failures = 0;
      return packet;
    } catch (RedisException e) {
      pause(e);
      return Optional.empty();
    }
  }

  /** Whether Redis has failed and is not tried yet. */
  boolean isPaused() {
    return nanoTime.getAsLong() < retryAt;
  }

  /** Deletes what is left in Redis. */
  void clear() {
    deleteArrays();
    unlessRedisFails(() -> exchange.delete(keys.owner()));
  }

  private void deleteArrays() {
    if (!stored.isEmpty()) {
      unlessRedisFails(() -> StoredArray.delete(exchange, stored.stream()));
      stored.clear();
    }
  }

  private void unlessRedisFails(Runnable request) {
    if (!isPaused()) {
      try {
        request.run();
      } catch (RedisException e) {
        pause(e);
      }
    }
  }

  private void pause(RedisException failure) {
    LOG.atWarn()
        .addKeyValue("runId", keys.runId())
        .log("no exchange with other workers, because Redis fails: {}", failure.getMessage());
    retryAt = nanoTime.getAsLong() + (FIRST_PAUSE.toNanos() << Math.min(failures, MAX_DOUBLINGS));
    failures++;
  }
}
