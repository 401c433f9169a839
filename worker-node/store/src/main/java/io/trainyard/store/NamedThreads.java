package io.trainyard.store;

/** Creates daemon threads with a name that shows their purpose. */
public final class NamedThreads {
  private NamedThreads() {}

  public static Thread daemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }
}
