package io.trainyard.store;

public final class NamedThreads {
  private NamedThreads() {}

  public static Thread daemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }
}
