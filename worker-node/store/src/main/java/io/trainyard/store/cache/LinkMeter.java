package io.trainyard.store.cache;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Measures for how long, and how fast, a worker uses its link to the exchange. Thread-safe. */
public final class LinkMeter {
  /** For fewer bytes than this, the time is mostly latency. */
  private static final int TELLING_BYTES = 100_000;

  private final LongSupplier nanoTime;
  private int inFlight;
  private long busySince;
  private long bytes;
  private long nanos;
  private double nanosPerByte;

  public LinkMeter(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Notes the start of a request that the exchange answers without waiting. */
  public synchronized void began() {
    if (inFlight++ == 0) {
      busySince = nanoTime.getAsLong();
      bytes = 0;
    }
  }

  /** Notes that a request has been answered or has failed. Overlapping ones count once. */
  public synchronized void ended(int moved) {
    bytes += moved;
    if (--inFlight == 0) {
      long span = nanoTime.getAsLong() - busySince;
      nanos += span;
      nanosPerByte = bytes < TELLING_BYTES ? nanosPerByte : (double) span / bytes;
    }
  }

  /** Notes a value that ended a wait. Only its size tells how much of the wait was transfer. */
  public synchronized void arrived(int length) {
    nanos += Math.round(length * nanosPerByte);
  }

  /** All the time in which the link was in use. */
  public synchronized long nanos() {
    return nanos;
  }

  /** Returns megabits per second, or null until a large value has been sent. */
  public synchronized @Nullable Double megabits() {
    return nanosPerByte == 0 ? null : 8e3 / nanosPerByte;
  }
}
