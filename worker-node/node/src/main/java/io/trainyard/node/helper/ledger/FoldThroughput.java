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

/** Sums up what each worker has contributed to the latest jobs of folds. Not thread-safe. */
public final class FoldThroughput {
  /** As many as there can be folds, so that each worker has done one of them. */
  private static final int WINDOW_JOBS = 20;

  private static final double NANOS_PER_SECOND = 1e9;

  private final LongSupplier nanoTime;
  private final Deque<Job> latest = new ArrayDeque<>();
  private long lastResultAt;
  private long exchangeNanos;

  /** The durations are those since the result before. */
  private record Job(String worker, long items, long nanos, long exchangeNanos) {}

  public FoldThroughput(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.lastResultAt = nanoTime.getAsLong();
  }

  /** The owner has exchanged networks from that time until now. */
  public void addExchangeSince(long since) {
    exchangeNanos += nanoTime.getAsLong() - since;
  }

  /** Takes results that have come together; the first one counts the time of all. */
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
    latest.forEach(
        job ->
            itemsPerSecond.merge(
                job.worker(), job.items() * NANOS_PER_SECOND / nanos, Double::sum));
    return new RunWorkers(
        itemsPerSecond.size(),
        latest.stream().mapToLong(Job::exchangeNanos).sum() / nanos,
        itemsPerSecond.entrySet().stream()
            .map(entry -> new WorkerSpeed(entry.getKey(), entry.getValue()))
            .toList());
  }
}
