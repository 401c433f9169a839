package io.trainyard.faults;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/** Reads the log stream of all nodes, and measures the delay of lines that contain their time. */
final class LogStreamReader implements AutoCloseable {
  /** The logger of the measured lines. */
  static final String LOGGER = "writer";

  private static final String MESSAGE = "\"message\":\"";
  private static final int MAX_MILLIS = 60_000;
  private static final int SMALL_BUFFER = 4_096;
  private static final int LINES_PER_MAXIMUM = 10_000;

  private final Socket socket;
  private final CountDownLatch begun = new CountDownLatch(1);
  private final CountDownLatch mayRead;
  private final Thread thread = new Thread(this::read, "log stream reader");
  private final AtomicInteger lines = new AtomicInteger();
  private final AtomicInteger gaps = new AtomicInteger();
  private final AtomicIntegerArray linesByDelay = new AtomicIntegerArray(MAX_MILLIS + 1);
  private final List<Integer> slowest = new ArrayList<>();

  private LogStreamReader(FaultTestCluster cluster, int buffer, boolean stalls) {
    this.mayRead = new CountDownLatch(stalls ? 1 : 0);
    URI master = cluster.processes().address("master-1");
    try {
      socket = new Socket();
      if (stalls) {
        socket.setReceiveBufferSize(buffer);
      }
      socket.connect(new InetSocketAddress(master.getHost(), master.getPort()));
      String request =
          "GET /logs/stream HTTP/1.1\r\nHost: "
              + master.getAuthority()
              + "\r\nAuthorization: Bearer "
              + cluster.token()
              + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    thread.setDaemon(true);
    thread.start();
  }

  static LogStreamReader reading(FaultTestCluster cluster) {
    return new LogStreamReader(cluster, 0, false);
  }

  /** A reader that reads nothing until {@link #resume}. */
  static LogStreamReader stalled(FaultTestCluster cluster) {
    return new LogStreamReader(cluster, SMALL_BUFFER, true);
  }

  void resume() {
    mayRead.countDown();
  }

  void awaitFirstLine() {
    try {
      begun.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Waits until the node has closed the connection. */
  void awaitEnd() throws InterruptedException {
    thread.join();
  }

  int lines() {
    return lines.get();
  }

  /** The maximum delay in milliseconds of each 10,000 lines. Call it when all lines are read. */
  List<Integer> slowest() {
    return List.copyOf(slowest);
  }

  int gaps() {
    return gaps.get();
  }

  private void read() {
    try (BufferedReader in =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
      mayRead.await();
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        begun.countDown();
        read(line);
      }
    } catch (IOException e) {
      if (!socket.isClosed()) {
        throw new UncheckedIOException(e);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void read(String line) {
    int time = line.indexOf(MESSAGE);
    if (line.startsWith("event: gap")) {
      gaps.incrementAndGet();
    } else if (time > 0 && line.contains("\"logger\":\"" + LOGGER + "\"")) {
      int begin = time + MESSAGE.length();
      long written = Long.parseLong(line, begin, line.indexOf('"', begin), 10);
      long millis = (System.nanoTime() - written) / 1_000_000;
      linesByDelay.incrementAndGet((int) Math.min(millis, MAX_MILLIS));
      if (lines.get() % LINES_PER_MAXIMUM == 0) {
        slowest.add(0);
      }
      slowest.set(slowest.size() - 1, (int) Math.max(slowest.getLast(), millis));
      lines.incrementAndGet();
    }
  }

  /** A percentile of the delays of all lines of these readers. */
  static Duration percentile(List<LogStreamReader> readers, int percent) {
    long all = readers.stream().mapToLong(LogStreamReader::lines).sum();
    long below = 0;
    for (int millis = 0; millis <= MAX_MILLIS; millis++) {
      for (LogStreamReader reader : readers) {
        below += reader.linesByDelay.get(millis);
      }
      if (below * 100 >= all * percent) {
        return Duration.ofMillis(millis);
      }
    }
    throw new IllegalStateException("no line was read");
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
