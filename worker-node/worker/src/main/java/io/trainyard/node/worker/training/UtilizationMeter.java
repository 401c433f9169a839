package io.trainyard.node.worker.training;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.node.metrics.LoadMeter;
import io.trainyard.store.cache.LinkMeter;
import java.util.function.LongSupplier;

/**
 * Measures which fractions of the time since the last measurement the training thread spent on
 * computing and on exchanging data. Not thread-safe.
 */
final class UtilizationMeter {
  private final LongSupplier busyNanos;
  private final LinkMeter link;
  private final LongSupplier nanoTime;
  private long measuredAt;
  private long lastBusyNanos;
  private long lastExchangeNanos;

  /**
   * @param busyNanos supplies the {@link BusyTime} of the training thread
   */
  UtilizationMeter(LongSupplier busyNanos, LinkMeter link, LongSupplier nanoTime) {
    this.busyNanos = busyNanos;
    this.link = link;
    this.nanoTime = nanoTime;
    this.measuredAt = nanoTime.getAsLong();
  }

  /** Exchanges that overlap with computing cost no time, and so are not counted. */
  Computer.Work measure() {
    long now = nanoTime.getAsLong();
    long busyNow = busyNanos.getAsLong();
    long exchangeNow = link.nanos();
    double elapsedNanos = (double) Math.max(1, now - measuredAt);
    double busyFraction = LoadMeter.share((busyNow - lastBusyNanos) / elapsedNanos);
    Computer.Work work =
        new Computer.Work(
            Math.round(elapsedNanos / 1e6) / 1e3,
            busyFraction,
            LoadMeter.share(
                Math.min(1 - busyFraction, (exchangeNow - lastExchangeNanos) / elapsedNanos)),
            link.megabits());
    measuredAt = now;
    lastBusyNanos = busyNow;
    lastExchangeNanos = exchangeNow;
    return work;
  }
}
