package io.trainyard.cli;

import java.util.Collection;

/**
 * Stops the threads of HTTP clients. An exiting JVM would wait 0.3 s for them, because they are in
 * native code, and Java 17 cannot close a client.
 */
final class HttpClientThreads {
  private HttpClientThreads() {}

  /** Does nothing if Ctrl+C has started the shutdown hooks, which may still send requests. */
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
