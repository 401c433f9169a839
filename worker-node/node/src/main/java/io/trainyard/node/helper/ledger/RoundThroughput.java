package io.trainyard.node.helper.ledger;

import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.engine.train.parallel.HelperWorkers.RoundTimes;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Sums up what each worker contributes: of the first round, and then about once a second. Not
 * thread-safe.
 */
public final class RoundThroughput {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final double NANOS = 1e9;

  private final Map<String, Double> items = new TreeMap<>();
  private long nanos;
  private long exchangeNanos;
  private boolean reported;

  /**
   * Adds a round.
   *
   * @param workers who learned each share
   * @return the figures since the last ones, if they are due
   */
  public Optional<RunWorkers> add(RoundTimes times, Map<Integer, String> workers, int batchSize) {
    double all = (double) batchSize * times.round().iterations();
    workers.forEach(
        (share, worker) -> items.merge(worker, all * times.round().fraction(share), Double::sum));
    nanos += times.nanos();
    exchangeNanos += times.exchangeNanos();
    if (reported && nanos < INTERVAL.toNanos()) {
      return Optional.empty();
    }
    reported = true;
    RunWorkers figures =
        new RunWorkers(
            times.round().shardCount(),
            (double) exchangeNanos / nanos,
            items.entrySet().stream()
                .map(entry -> new WorkerSpeed(entry.getKey(), entry.getValue() * NANOS / nanos))
                .toList());
    items.clear();
    nanos = 0;
    exchangeNanos = 0;
    return Optional.of(figures);
  }

  /** Adds a batch that the owner has learned while it waited. */
  public void addExtraBatch(String owner, int batchSize, long duration) {
    items.merge(owner, (double) batchSize, Double::sum);
    nanos += duration;
  }
}
