package io.trainyard.node.helper.ledger;

import java.util.HashMap;
import java.util.Map;

/**
 * Values the jobs of helpers by the time that the owner needed for jobs of their kind. Not
 * thread-safe.
 */
public final class JobTally {
  private final WorkLedger ledger;
  private final Map<Done, Integer> counts = new HashMap<>();
  private final Map<String, Double> ownNanos = new HashMap<>();

  private long ahead;

  private record Done(String kind, String worker) {}

  public JobTally(WorkLedger ledger) {
    this.ledger = ledger;
  }

  public void count(String kind, String worker) {
    ledger.register(worker);
    counts.merge(new Done(kind, worker), 1, Integer::sum);
  }

  public void addOwnerTime(String kind, double nanos) {
    ownNanos.merge(kind, nanos, Double::sum);
  }

  /** Helpers have worked for so long while the owner did something else. */
  public void addTimeAhead(long nanos) {
    ahead += nanos;
  }

  /** Enters the jobs in the ledger, with the time that all of them have taken. */
  public void writeToLedger(long elapsed) {
    Map<String, Double> work = new HashMap<>();
    counts.forEach(
        (done, count) ->
            work.merge(done.worker(), count * nanosOf(done.kind(), elapsed), Double::sum));
    double all = work.values().stream().mapToDouble(Double::doubleValue).sum();
    double helped = Math.max(1, all - work.getOrDefault(ledger.owner(), 0.0));
    work.forEach(
        (worker, nanos) -> {
          ledger.addWork(worker, nanos);
          ledger.addSaving(worker, (all - elapsed) * nanos / helped);
        });
    counts.clear();
  }

  /** A kind that only helpers have done gets an even part of the whole time. */
  private double nanosOf(String kind, long elapsed) {
    Integer own = counts.get(new Done(kind, ledger.owner()));
    return own == null
        ? (double) (ahead + elapsed) / counts.values().stream().mapToInt(Integer::intValue).sum()
        : ownNanos.getOrDefault(kind, 0.0) / own;
  }
}
