package io.trainyard.node;

import io.trainyard.system.thread.DaemonThreads;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resources that a node has opened; closes them in reverse order. A resource that fails to
 * close does not keep the others open. Thread-safe.
 */
final class NodeResources implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeResources.class);

  private final Deque<Part> parts = new ArrayDeque<>();
  private boolean closed;

  private record Part(String name, AutoCloseable resource) {}

  synchronized <T extends AutoCloseable> T closeLater(String name, T resource) {
    parts.push(new Part(name, resource));
    return resource;
  }

  /** Creates daemon threads, which are interrupted when the node closes. */
  ExecutorService threads(String name, int count) {
    ExecutorService threads = Executors.newFixedThreadPool(count, DaemonThreads.named(name));
    closeLater(name, threads::shutdownNow);
    return threads;
  }

  /** Creates one daemon thread that can also run tasks later. */
  ScheduledExecutorService scheduler(String name) {
    ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.named(name));
    closeLater(name, thread::shutdownNow);
    return thread;
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    while (!parts.isEmpty()) {
      close(parts.pop());
    }
  }

  private static void close(Part part) {
    long start = System.nanoTime();
    try {
      part.resource().close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      LOG.warn("{} did not close cleanly", part.name(), e);
    }
    LOG.debug("{} closed in {} ms", part.name(), (System.nanoTime() - start) / 1_000_000);
  }
}
