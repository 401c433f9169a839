package io.trainyard.desktop;

import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Notices the end of the process that has started this one. A signal for {@code trainyard desktop}
 * reaches only that command, and not the JVM of its window.
 */
final class LauncherWatch {
  private static final long INTERVAL_MILLIS = 500;

  private LauncherWatch() {}

  /** Runs the action once, on another thread. */
  @SuppressWarnings("FutureReturnValueIgnored") // The check ends with its executor.
  static void whenEnded(Runnable action) {
    Optional<Long> launcher = parent();
    ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(
            work -> {
              Thread thread = new Thread(work, "launcher-watch");
              thread.setDaemon(true);
              return thread;
            });
    // ProcessHandle.onExit takes up to 5 s, and waits until somebody has reaped the process.
    timer.scheduleWithFixedDelay(
        () -> {
          if (!parent().equals(launcher)) {
            timer.shutdown();
            action.run();
          }
        },
        INTERVAL_MILLIS,
        INTERVAL_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  /** Unix gives an orphan another parent; Windows keeps the one that has ended. */
  private static Optional<Long> parent() {
    return ProcessHandle.current().parent().filter(ProcessHandle::isAlive).map(ProcessHandle::pid);
  }
}
