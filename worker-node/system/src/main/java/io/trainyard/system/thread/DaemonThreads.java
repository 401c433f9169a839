package io.trainyard.system.thread;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** Creates named threads that do not keep the program from exiting. */
public final class DaemonThreads {
  private DaemonThreads() {}

  public static ThreadFactory named(String name) {
    return work -> unstarted(name, work);
  }

  /**
   * Starts a thread for each task. Blocking work needs this, because the default executor of
   * CompletableFuture has a single thread on a computer with two cores.
   */
  public static Executor perTask(String name) {
    return work -> start(name, work);
  }

  public static Thread unstarted(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }

  public static void start(String name, Runnable work) {
    unstarted(name, work).start();
  }
}
