package io.trainyard.engine.train;

import java.util.function.LongSupplier;

/** Measures the seconds of one activity. Not thread-safe. */
public final class Stopwatch {
  private final LongSupplier ticker;
  private double seconds;
  private long since;
  private boolean running;

  public Stopwatch(LongSupplier ticker, double seconds) {
    this.ticker = ticker;
    this.seconds = seconds;
  }

  public void start() {
    since = ticker.getAsLong();
    running = true;
  }

  /** Adds time in which others have worked on the activity before {@link #start}. */
  public void include(long nanos) {
    since -= nanos;
  }

  public void stop() {
    seconds = seconds();
    running = false;
  }

  public void reset() {
    seconds = 0;
  }

  public double seconds() {
    return running ? seconds + Math.max(0, ticker.getAsLong() - since) / 1e9 : seconds;
  }
}
