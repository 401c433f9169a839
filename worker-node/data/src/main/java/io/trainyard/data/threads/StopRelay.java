package io.trainyard.data.threads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Passes a stop signal that only its creator's thread may poll to pieces on other threads. */
final class StopRelay implements BooleanSupplier {
  private final Thread owner = Thread.currentThread();
  private final BooleanSupplier signal;
  private volatile boolean stopped;
  private final AtomicBoolean progressed = new AtomicBoolean();

  /** Carries the exception of a piece to the caller, which unwraps it. */
  static final class PieceIoException extends UncheckedIOException {
    PieceIoException(IOException cause) {
      super(cause);
    }
  }

  StopRelay(BooleanSupplier signal) {
    this.signal = signal;
  }

  @Override
  public boolean getAsBoolean() {
    if (Thread.currentThread().equals(owner)) {
      ask();
    } else {
      progressed.set(true);
    }
    return stopped;
  }

  /** Callers count each poll as progress, so a piece that hangs must not cause any. */
  void askIfProgressed() {
    if (progressed.getAndSet(false)) {
      ask();
    }
  }

  private void ask() {
    boolean goesOn = false;
    try {
      goesOn = !stopped && !signal.getAsBoolean();
    } finally {
      stopUnless(goesOn);
    }
  }

  /** Runs a piece unless the work has stopped. One that ends without a result stops the others. */
  <T> Optional<T> run(int index, ComputeThreads.Task<T> task) {
    Optional<T> result = Optional.empty();
    try {
      result = stopped ? result : task.run(index, this);
      return result;
    } catch (IOException e) {
      throw new PieceIoException(e);
    } finally {
      stopUnless(result.isPresent());
      progressed.set(true);
    }
  }

  private void stopUnless(boolean goesOn) {
    if (!goesOn) {
      stopped = true;
    }
  }
}
