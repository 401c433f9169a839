package io.trainyard.node.worker.training;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.node.metrics.LoadMeter;
import io.trainyard.store.cache.LinkMeter;
import java.util.function.LongSupplier;

/** Tells how the training thread has spent the time since the last question. Not thread-safe. */
final class UtilizationMeter {
  private final LongSupplier busyNanos;
  private final LinkMeter link;
  private final LongSupplier nanoTime;
  private long measuredAt;
  private long lastBusyNanos;
  private long lastExchangeNanos;

  /** Takes the {@link BusyTime} of that thread. */
  UtilizationMeter(LongSupplier busyNanos, LinkMeter link, LongSupplier nanoTime) {
    this.busyNanos = busyNanos;
    this.link = link;
    this.nanoTime = nanoTime;
    this.measuredAt = nanoTime.getAsLong();
  }

  /** An exchange in the background of computing costs no time, and so does not count. */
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
