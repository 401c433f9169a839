package io.trainyard.node.helper.adaptive;

import io.trainyard.engine.train.adaptive.Pace;
import io.trainyard.node.helper.ledger.WorkLedger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Estimates how much time each helper saves, compared with the owner training alone, and enters it
 * in the ledger. A helper gains the time that the owner would have needed for its items. It is
 * charged its part of what the owner loses through smaller steps and through serving. Not
 * thread-safe.
 */
final class HelperGains {
  /** The median of so many whole batches is hardly changed by other load, or by a measurement. */
  private static final int SAMPLES = 9;

  /** A helper is judged after this time, because a new process needs it to reach its speed. */
  private static final long PROBATION_NANOS = Duration.ofSeconds(6).toNanos();

  private static final int MIN_RESULTS = 4;

  /** A smaller gain is within the error of measurement. */
  private static final double MIN_GAIN = 0.03;

  private final int batchSize;
  private final WorkLedger ledger;
  private final Deque<Long> batchNanos = new ArrayDeque<>();
  private final Map<String, Probation> probations = new HashMap<>();

  private static final class Probation {
    double ownerNanos;
    double savedNanos;
    int results;
  }

  HelperGains(int batchSize, WorkLedger ledger) {
    this.batchSize = batchSize;
    this.ledger = ledger;
  }

  void addWholeBatch(long nanos) {
    batchNanos.add(nanos);
    if (batchNanos.size() > SAMPLES) {
      batchNanos.remove();
    }
  }

  /** Returns the time that the owner alone needs for so many items. */
  double soloNanos(double items) {
    long median = batchNanos.stream().sorted().skip(batchNanos.size() / 2).findFirst().orElse(0L);
    return median * items / batchSize;
  }

  void addResult(String worker, int items) {
    double nanos = soloNanos(items);
    ledger.addWork(worker, nanos);
    ledger.addSaving(worker, nanos);
    Probation probation = probations.computeIfAbsent(worker, id -> new Probation());
    probation.savedNanos += nanos;
    probation.results++;
  }

  /** Adds a task of the owner, and charges the helpers that have delivered a result. */
  void addOwn(Pace.Report report) {
    double solo = soloNanos(report.items());
    double spent = (double) report.busyNanos() + report.lostNanos();
    double cost = (spent - solo) / probations.size();
    ledger.addWork(ledger.owner(), solo);
    probations.forEach((worker, probation) -> {
      ledger.addSaving(worker, -cost);
      probation.savedNanos -= cost;
      probation.ownerNanos += spent;
    });
  }

  /** Returns true if the helper's probation has ended without a gain, and begins the next one. */
  boolean isUseless(String worker) {
    Probation probation = probations.get(worker);
    if (probation == null
        || probation.ownerNanos < PROBATION_NANOS
        || probation.results < MIN_RESULTS) {
      return false;
    }
    probations.put(worker, new Probation());
    return probation.savedNanos < MIN_GAIN * probation.ownerNanos;
  }

  /** Forgets a helper that has left, or waits for data. Its next result begins a new probation. */
  void remove(String worker) {
    probations.remove(worker);
  }
}
