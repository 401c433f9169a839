package io.trainyard.node.helper.ledger;

import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.engine.train.parallel.HelperWorkers.RoundTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Measures each worker's items per second in rounds of local SGD. It reports after the first round,
 * and then about once a second. Not thread-safe.
 */
public final class RoundThroughput {
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);
  private static final double NANOS_PER_SECOND = 1e9;

  private final Map<String, Double> itemsByWorker = new TreeMap<>();
  private long nanos;
  private long exchangeNanos;
  private boolean reported;

  /** Adds a round, and returns the throughput since the last report if a report is due. */
  public Optional<RunWorkers> add(
      RoundTimes times, Map<Integer, String> workerByShard, int batchSize) {
    double roundItems = (double) batchSize * times.round().iterations();
    workerByShard.forEach((shard, worker) ->
        itemsByWorker.merge(worker, roundItems * times.round().fraction(), Double::sum));
    nanos += times.nanos();
    exchangeNanos += times.exchangeNanos();
    if (reported && nanos < REPORT_INTERVAL.toNanos()) {
      return Optional.empty();
    }
    reported = true;
    List<WorkerSpeed> speeds = new ArrayList<>();
    itemsByWorker.forEach(
        (worker, items) -> speeds.add(new WorkerSpeed(worker, items * NANOS_PER_SECOND / nanos)));
    RunWorkers report =
        RunWorkers.unlimited(
            times.round().shardCount(), (double) exchangeNanos / nanos, List.copyOf(speeds));
    itemsByWorker.clear();
    nanos = 0;
    exchangeNanos = 0;
    return Optional.of(report);
  }
}
