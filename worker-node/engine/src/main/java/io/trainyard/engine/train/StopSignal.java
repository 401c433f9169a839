package io.trainyard.engine.train;

/**
 * Stops or suspends a training. Called on the learning thread before each iteration, each batch of
 * an evaluation, and each batch that is skipped when resuming. It either returns at once or blocks
 * while the training is to be suspended; meanwhile no lock is held, the network does not change,
 * and the time counts towards no throughput figure. Code that interrupts the learning thread must
 * also make a blocked call return true.
 */
@FunctionalInterface
public interface StopSignal {
  /** Returns true to stop the training; it can resume from exactly this step. */
  boolean isStopRequested();
}
