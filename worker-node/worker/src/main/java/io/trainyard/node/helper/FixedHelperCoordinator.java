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
 * The owner's side of training with {@code --workers N}: every round has N equal shards, and whole
 * networks are exchanged without quantization. The owner trains any shard that no helper delivers,
 * with a bit-identical result. {@link AdaptiveHelperCoordinator} is the counterpart without that
 * option. Only the training thread uses it.
 */
public final class FixedHelperCoordinator implements HelperWorkers, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FixedHelperCoordinator.class);

  private static final long READ_INTERVAL_NANOS = Duration.ofMillis(200).toNanos();

  private static final long STOP_CHECK_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

  private final HelpersConnection connection;
  private final int workerCount;
  private final WorkLedger ledger;
  private final BatchingConfig batching;
  private final Consumer<RunWorkers> listener;
  private final LongSupplier nanoTime;
  private final FixedHelperRoster roster;
  private final RoundThroughput throughput = new RoundThroughput();
  private final Map<Integer, String> workerByShard = new HashMap<>();
  private final Map<Integer, ShardMetrics> metricsByShard = new HashMap<>();
  private long roundNumber;
  private long nextReadAt;

  /**
   * @param listener receives the throughput of each worker, about once a second
   */
  public FixedHelperCoordinator(
      WorkerExchange exchange,
      ExchangeKeys keys,
      int workerCount,
      WorkLedger ledger,
      BatchingConfig batching,
      Consumer<RunWorkers> listener,
      LongSupplier nanoTime) {
    this.connection = new HelpersConnection(exchange, keys, nanoTime);
    this.workerCount = workerCount;
    this.ledger = ledger;
    this.batching = batching;
    this.listener = listener;
    this.nanoTime = nanoTime;
    this.nextReadAt = nanoTime.getAsLong();
    this.roster = new FixedHelperRoster(workerCount - 1);
  }

  @Override
  public int refreshAndCountWorkers(int previousCount) {
    if (workerCount == 1) {
      return 1;
    }
    long now = nanoTime.getAsLong();
    if (now >= nextReadAt) {
      readMessages();
      nextReadAt = now + READ_INTERVAL_NANOS;
    }
    return workerCount;
  }

  @Override
  public int startRound(Round round, NetworkState network) {
    roundNumber++;
    metricsByShard.clear();
    workerByShard.clear();
    for (int shard = 0; shard < round.shardCount(); shard++) {
      workerByShard.put(shard, ledger.owner());
    }
    List<String> ready = roster.readyHelpers(nanoTime.getAsLong());
    int helperCount = Math.min(ready.size(), round.shardCount() - 1);
    if (helperCount == 0 || connection.isPaused()) {
      return 0;
    }
    connection.publish(roundNumber, network, helperCount);
    for (int shard = 1; shard <= helperCount; shard++) {
      String helper = ready.get(shard - 1);
      connection.send(
          helper,
          new HelperMessage.TrainFixedShard(roundNumber, round, shard, network.iteration()));
      workerByShard.put(shard, helper);
    }
    return helperCount;
  }

  @Override
  public Optional<ShardMetrics> awaitResult(
      int shard, Duration timeout, BooleanSupplier stopped, ParameterSink sink) {
    String helper = workerByShard.getOrDefault(shard, ledger.owner());
    if (waitForHelper(shard, timeout, stopped)
        && connection.fetchResult(roundNumber, shard, sink)) {
      roster.markOnTime(helper, nanoTime.getAsLong());
      return Optional.ofNullable(metricsByShard.get(shard));
    }
    LOG.info("{} is late with its share of a run", helper);
    roster.markLate(helper, nanoTime.getAsLong());
    workerByShard.put(shard, ledger.owner());
    return Optional.empty();
  }

  private boolean waitForHelper(int shard, Duration timeout, BooleanSupplier stopped) {
    long deadline = nanoTime.getAsLong() + timeout.toNanos();
    while (!metricsByShard.containsKey(shard)) {
      long left = deadline - nanoTime.getAsLong();
      Optional<MessageEnvelope> message =
          connection.receive(
              Duration.ofNanos(Math.max(0, Math.min(left, STOP_CHECK_INTERVAL_NANOS))));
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

  private void handle(MessageEnvelope envelope) {
    HelperMessage message = envelope.message();
    long now = nanoTime.getAsLong();
    if (message instanceof HelperMessage.Available available) {
      roster.markSeen(available.worker(), available.ready(), now);
      if (!available.ready() && roster.needs(available.worker(), now)) {
        connection.send(
            available.worker(), new HelperMessage.LoadDataset(batching.shuffleWindow()));
      }
    } else if (message instanceof HelperMessage.Left left) {
      roster.remove(left.worker());
    } else if (message instanceof HelperMessage.FixedShardResult result) {
      roster.markSeen(result.worker(), /* ready= */ true, now);
      if (result.roundNumber() == roundNumber) {
        metricsByShard.putIfAbsent(result.shard(), result.metrics());
      } else {
        connection.discardResult(result.roundNumber(), result.shard());
      }
    }
  }

  @Override
  public void roundDone(RoundTimes times) {
    workerByShard.values().forEach(worker -> ledger.addWork(worker, (double) times.nanos()));
    throughput.add(times, workerByShard, batching.batchSize()).ifPresent(listener);
  }

  @Override
  public void close() {
    if (workerCount > 1) {
      connection.clear();
    }
  }
}
