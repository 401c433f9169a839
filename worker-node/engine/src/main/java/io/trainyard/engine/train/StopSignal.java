package io.trainyard.engine.train;

/**
 * Stops or suspends a training, which asks it before each batch that it trains on, evaluates or
 * skips. The signal suspends the training by blocking. Meanwhile no lock is held, the network does
 * not change, and the time counts towards no throughput. Code that interrupts the training thread
 * must also make a blocked call return true.
 */
@FunctionalInterface
public interface StopSignal {
  /** Returns true to stop the training; it can resume from exactly this step. */
  boolean isStopRequested();
}
