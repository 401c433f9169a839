package io.trainyard.node.time;

import java.time.Duration;

/** Runs tasks after a delay and gives monotonic time. */
public interface MonotonicTimer {

  /** Nanoseconds of a monotonic clock; only differences are meaningful. */
  long nanoTime();

  /** Runs the task once after the delay, on the timer's thread. The task must not block. */
  void after(Duration delay, Runnable task);
}
