package io.trainyard.cli;

import java.util.Collection;

/**
 * An exiting JVM waits 0.3 s for threads in native code. Each HTTP client has one, and Java 17
 * cannot close a client.
 */
final class HttpClientThreads {
  private HttpClientThreads() {}

  /**
   * Stops those among these threads, unless Ctrl+C has started the hooks, which may send requests.
   */
  static void stop(Collection<Thread> threads) {
    if (!isShuttingDown()) {
      threads.stream()
          .filter(thread -> thread.getName().matches("HttpClient-\\d+-SelectorManager"))
          .forEach(Thread::interrupt);
    }
  }

  private static boolean isShuttingDown() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException shuttingDown) {
      return true;
    }
  }
}
