package io.trainyard.desktop.task;

/** Reports the progress of a task. Use it on the thread that does the work. */
public interface TaskProgressReporter {
  double UNKNOWN = -1;

  /** Reports a fraction from 0 to 1 or {@link #UNKNOWN}, and a translated message. */
  void report(double fraction, String message);

  /** Reports an upload. How long the answer then takes is unknown. */
  default void reportBytes(long sent, long total) {
    report(sent < total ? (double) sent / total : UNKNOWN, "");
  }

  /** Whether the task was cancelled. The work should then end soon. */
  boolean isCancelled();
}
