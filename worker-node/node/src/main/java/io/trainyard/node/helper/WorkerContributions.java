package io.trainyard.node.helper;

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
final class WorkerContributions {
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
  Optional<RunWorkers> add(RoundTimes times, Map<Integer, String> workers, int batchSize) {
    double itemsOfShare = (double) batchSize * times.round().iterations() / times.round().shares();
    workers.values().forEach(worker -> items.merge(worker, itemsOfShare, Double::sum));
    nanos += times.nanos();
    exchangeNanos += times.exchangeNanos();
    if (reported && nanos < INTERVAL.toNanos()) {
      return Optional.empty();
    }
    reported = true;
    RunWorkers figures =
        new RunWorkers(
            times.round().shares(),
            (double) exchangeNanos / nanos,
            items.entrySet().stream()
                .map(entry -> new WorkerSpeed(entry.getKey(), entry.getValue() * NANOS / nanos))
                .toList());
    items.clear();
    nanos = 0;
    exchangeNanos = 0;
    return Optional.of(figures);
  }
}
