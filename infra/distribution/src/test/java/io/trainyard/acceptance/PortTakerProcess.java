package io.trainyard.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A running {@link PortTaker} of another user, and what it has written. */
final class PortTakerProcess implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Process process;
  private final List<String> lines = new CopyOnWriteArrayList<>();

  /** Returns once it tries to take the ports. */
  PortTakerProcess(List<String> ports) {
    try {
      process = OtherUser.start(PortTaker.class, ports.toArray(String[]::new));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread reader = new Thread(this::read, "port taker");
    reader.setDaemon(true);
    reader.start();
    awaitLines("ready", 1);
  }

  private void read() {
    try (BufferedReader out = process.inputReader(UTF_8)) {
      out.lines().forEach(lines::add);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for this many lines that begin with a word. */
  void awaitLines(String word, int count) {
    await().atMost(TIMEOUT).until(() -> lines(word).size() >= count);
  }

  /** The lines that begin with a word. */
  List<String> lines(String word) {
    return lines.stream().filter(line -> line.startsWith(word)).toList();
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
  }
}
