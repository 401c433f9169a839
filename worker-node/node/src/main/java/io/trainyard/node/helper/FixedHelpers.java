package io.trainyard.node.helper;

import io.trainyard.contract.run.RunWorkers;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.node.helper.ledger.RoundThroughput;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The helpers of an attempt with a fixed number of workers, seen from its owner. It learns missing
 * shares itself, with the same bits. For the training thread.
 */
public final class FixedHelpers implements HelperWorkers, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FixedHelpers.class);

  private static final long CHECK_INTERVAL_NANOS = Duration.ofMillis(200).toNanos();

  /** How long it waits for a message before it asks whether the training was stopped. */
  private static final long LONGEST_WAIT_NANOS = Duration.ofMillis(500).toNanos();

  private final HelpersConnection connection;
  private final int workers;
  private final WorkLedger ledger;
  private final BatchingConfig data;
  private final Consumer<RunWorkers> listener;
  private final LongSupplier nanoTime;
  private final FixedHelperRoster roster;
  private final RoundThroughput statistics = new RoundThroughput();
  private final Map<Integer, String> learners = new HashMap<>();
  private final Map<Integer, ShardMetrics> answers = new HashMap<>();
  private long round;
  private long nextCheck;

  /**
   * Creates the helpers of an attempt that starts now.
   *
   * @param listener receives what each worker contributes, about once a second
   */
  public FixedHelpers(
      WorkerExchange exchange,
      ExchangeKeys keys,
      int workers,
      WorkLedger ledger,
      BatchingConfig data,
      Consumer<RunWorkers> listener,
      LongSupplier nanoTime) {
    this.connection = new HelpersConnection(exchange, keys, nanoTime);
    this.workers = workers;
    this.ledger = ledger;
    this.data = data;
    this.listener = listener;
    this.nanoTime = nanoTime;
    this.nextCheck = nanoTime.getAsLong();
    this.roster = new FixedHelperRoster(workers - 1);
  }

  @Override
  public int shardCountOfNextRound(int current) {
    if (workers == 1) {
      return 1;
    }
    long now = nanoTime.getAsLong();
    if (now >= nextCheck) {
      readMessages();
      nextCheck = now + CHECK_INTERVAL_NANOS;
    }
    return workers;
  }

  @Override
  public int startRound(Round next, NetworkState network) {
    round++;
    answers.clear();
    learners.clear();
    for (int share = 0; share < next.shardCount(); share++) {
      learners.put(share, ledger.owner());
    }
    List<String> ready = roster.readyHelpers(nanoTime.getAsLong());
    int taken = Math.min(ready.size(), next.shardCount() - 1);
    if (taken == 0 || connection.isPaused()) {
      return 0;
    }
    connection.publish(round, network, taken);
    for (int share = 1; share <= taken; share++) {
      String helper = ready.get(share - 1);
      connection.send(
          helper, new HelperMessage.TrainFixedShard(round, next, share, network.iteration()));
      learners.put(share, helper);
    }
    return taken;
  }

  @Override
  public Optional<ShardMetrics> awaitResult(
      int share, Duration patience, BooleanSupplier stopped, ParameterSink parameters) {
    String helper = learners.getOrDefault(share, ledger.owner());
    if (awaitAnswer(share, patience, stopped) && connection.fetchResult(round, share, parameters)) {
      roster.markOnTime(helper, nanoTime.getAsLong());
      return Optional.ofNullable(answers.get(share));
    }
    LOG.info("{} is late with its share of a run", helper);
    roster.markLate(helper, nanoTime.getAsLong());
    learners.put(share, ledger.owner());
    return Optional.empty();
  }

  private boolean awaitAnswer(int share, Duration patience, BooleanSupplier stopped) {
    long deadline = nanoTime.getAsLong() + patience.toNanos();
    while (!answers.containsKey(share)) {
      long left = deadline - nanoTime.getAsLong();
      Optional<MessageEnvelope> message =
          connection.receive(Duration.ofNanos(Math.max(0, Math.min(left, LONGEST_WAIT_NANOS))));
      message.ifPresent(this::handle);
      if (message.isEmpty() && (left <= 0 || connection.isPaused() || stopped.getAsBoolean())) {
        return false;
      }
    }
    return true;
  }

  private void readMessages() {
    Optional<MessageEnvelope> message;
    do {
      message = connection.receive(Duration.ZERO);
      message.ifPresent(this::handle);
    } while (message.isPresent());
  }

  private void handle(MessageEnvelope parcel) {
    HelperMessage message = parcel.message();
    long now = nanoTime.getAsLong();
    if (message instanceof HelperMessage.Available available) {
      roster.markSeen(available.worker(), available.ready(), now);
      if (!available.ready() && roster.needs(available.worker(), now)) {
        connection.send(available.worker(), new HelperMessage.LoadDataset(data.shuffleWindow()));
      }
    } else if (message instanceof HelperMessage.Left left) {
      roster.remove(left.worker());
    } else if (message instanceof HelperMessage.FixedShardResult learned) {
      roster.markSeen(learned.worker(), /* ready= */ true, now);
      if (learned.roundNumber() == round) {
        answers.putIfAbsent(learned.shard(), learned.metrics());
      } else {
        connection.discardResult(learned.roundNumber(), learned.shard());
      }
    }
  }

  @Override
  public void roundDone(RoundTimes times) {
    learners.values().forEach(worker -> ledger.addWork(worker, (double) times.nanos()));
    statistics.add(times, learners, data.batchSize()).ifPresent(listener);
  }

  @Override
  public void close() {
    if (workers > 1) {
      connection.clear();
    }
  }
}
