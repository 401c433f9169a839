package io.trainyard.localcluster.process;

import java.util.concurrent.ThreadFactory;

public final class DaemonThreads {
  private DaemonThreads() {}

  public static ThreadFactory named(String name) {
    return work -> {
      Thread thread = new Thread(work, name);
      thread.setDaemon(true);
      return thread;
    };
  }

  public static void start(String name, Runnable work) {
    named(name).newThread(work).start();
  }
}
