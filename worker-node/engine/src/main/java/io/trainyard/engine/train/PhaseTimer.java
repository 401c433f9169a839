package io.trainyard.engine.train;

import io.trainyard.contract.run.PhaseTimes;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Adds up the time spent in each {@link TrainingPhase}. Not thread-safe. */
public final class PhaseTimer {
  private static final double NANOS_PER_SECOND = 1e9;

  private final LongSupplier ticker;
  private final Map<TrainingPhase, Long> nanos = new EnumMap<>(TrainingPhase.class);

  /** Takes a source of monotonic nanoseconds, such as {@code System::nanoTime}. */
  public PhaseTimer(LongSupplier ticker) {
    this.ticker = ticker;
  }

  /** Runs some work and adds its duration to a phase, even if the work fails. */
  public <T> T time(TrainingPhase phase, Work<T> work) throws IOException {
    long started = ticker.getAsLong();
    try {
      return work.run();
    } finally {
      nanos.merge(phase, ticker.getAsLong() - started, Long::sum);
    }
  }

  public void add(TrainingPhase phase, long duration) {
    nanos.merge(phase, duration, Long::sum);
  }

  public double seconds(TrainingPhase phase) {
    return nanos.getOrDefault(phase, 0L) / NANOS_PER_SECOND;
  }

  public PhaseTimes times() {
    return new PhaseTimes(
        seconds(TrainingPhase.LOAD),
        seconds(TrainingPhase.TRAIN),
        seconds(TrainingPhase.VALIDATE),
        seconds(TrainingPhase.TEST),
        seconds(TrainingPhase.SAVE));
  }

  @FunctionalInterface
  public interface Work<T> {
    T run() throws IOException;
  }
}
