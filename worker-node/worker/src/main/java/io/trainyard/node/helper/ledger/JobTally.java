package io.trainyard.node.helper.ledger;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts who did which shared jobs, and values each job at the time that the owner needed for jobs
 * of the same kind. Not thread-safe.
 */
public final class JobTally {
  private final WorkLedger ledger;
  private final Map<KindAndWorker, Integer> counts = new HashMap<>();
  private final Map<String, Double> ownerNanosByKind = new HashMap<>();

  private long nanosAhead;

  private record KindAndWorker(String kind, String worker) {}

  public JobTally(WorkLedger ledger) {
    this.ledger = ledger;
  }

  public void count(String kind, String worker) {
    ledger.register(worker);
    counts.merge(new KindAndWorker(kind, worker), 1, Integer::sum);
  }

  public void addOwnerTime(String kind, double nanos) {
    ownerNanosByKind.merge(kind, nanos, Double::sum);
  }

  /** Adds time in which only helpers worked on the jobs, while the owner did something else. */
  public void addTimeAhead(long nanos) {
    nanosAhead += nanos;
  }

  /**
   * Credits the counted jobs to their workers, and the time saved to the helpers.
   *
   * @param elapsedNanos how long the owner spent on getting all jobs done
   */
  public void writeToLedger(long elapsedNanos) {
    Map<String, Double> work = new HashMap<>();
    counts.forEach((key, count) ->
        work.merge(key.worker(), count * nanosOf(key.kind(), elapsedNanos), Double::sum));
    double totalWork = work.values().stream().mapToDouble(Double::doubleValue).sum();
    double helperWork = Math.max(1, totalWork - work.getOrDefault(ledger.owner(), 0.0));
    work.forEach((worker, nanos) -> {
      ledger.addWork(worker, nanos);
      ledger.addSaving(worker, (totalWork - elapsedNanos) * nanos / helperWork);
    });
    counts.clear();
  }

  /**
   * Returns the value of one job. If the owner did no job of this kind, it is the total time
   * divided by the number of jobs.
   */
  private double nanosOf(String kind, long elapsedNanos) {
    Integer ownerCount = counts.get(new KindAndWorker(kind, ledger.owner()));
    return ownerCount == null
        ? (double) (nanosAhead + elapsedNanos)
            / counts.values().stream().mapToInt(Integer::intValue).sum()
        : ownerNanosByKind.getOrDefault(kind, 0.0) / ownerCount;
  }
}
