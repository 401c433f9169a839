package io.trainyard.node.helper.ledger;

import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.engine.train.folds.FoldResult;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Measures each worker's items per second over the latest fold jobs. Not thread-safe. */
public final class FoldThroughput {
  /**
   * The window has as many jobs as there can be folds, so that it contains a job of every worker.
   */
  private static final int WINDOW_JOBS = 20;

  private static final double NANOS_PER_SECOND = 1e9;

  private final LongSupplier nanoTime;
  private final Deque<Job> latest = new ArrayDeque<>();
  private long lastResultAt;
  private long exchangeNanos;

  /** A finished job, whose durations count from the previous result. */
  private record Job(String worker, long items, long nanos, long exchangeNanos) {}

  public FoldThroughput(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.lastResultAt = nanoTime.getAsLong();
  }

  /** Records that the owner has been exchanging networks from the given time until now. */
  public void addExchangeSince(long since) {
    exchangeNanos += nanoTime.getAsLong() - since;
  }

  /** Adds results that arrived together. The elapsed time is attributed to the first of them. */
  public RunWorkers add(List<FoldResult.Report> reports) {
    long now = nanoTime.getAsLong();
    for (FoldResult.Report report : reports) {
      latest.add(new Job(report.worker(), report.items(), now - lastResultAt, exchangeNanos));
      lastResultAt = now;
      exchangeNanos = 0;
    }
    while (latest.size() > WINDOW_JOBS || (latest.size() > 1 && latest.element().nanos() == 0)) {
      latest.remove();
    }
    double nanos = Math.max(1, latest.stream().mapToLong(Job::nanos).sum());
    Map<String, Double> itemsPerSecond = new TreeMap<>();
    latest.forEach(job ->
        itemsPerSecond.merge(job.worker(), job.items() * NANOS_PER_SECOND / nanos, Double::sum));
    return RunWorkers.unlimited(
        itemsPerSecond.size(),
        latest.stream().mapToLong(Job::exchangeNanos).sum() / nanos,
        itemsPerSecond.entrySet().stream()
            .map(entry -> new WorkerSpeed(entry.getKey(), entry.getValue()))
            .toList());
  }
}
