package io.trainyard.desktop.task;

/** Work that may block, such as a request or file access. It runs on a background thread. */
@FunctionalInterface
public interface BlockingWork<T> {
  /** Does the work. Cancelling the task interrupts the thread. */
  T run(TaskProgressReporter progress) throws Exception;

  /** Blocking work without a result and without progress. */
  @FunctionalInterface
  interface Command {
    void run() throws Exception;
  }

  static BlockingWork<Boolean> of(Command command) {
    return progress -> {
      command.run();
      return true;
    };
  }
}
