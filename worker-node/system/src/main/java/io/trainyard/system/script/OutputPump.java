package io.trainyard.system.script;

import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Consumer;

/** Passes one stream of a script on at once, and its lines to the log, in a thread of its own. */
final class OutputPump {
  private final Thread thread;
  private volatile boolean reading;

  private OutputPump(InputStream from, OutputStream echo, Consumer<String> log) {
    thread = DaemonThreads.unstarted("script-output", () -> pump(from, echo, log));
  }

  static OutputPump start(InputStream from, OutputStream echo, Consumer<String> log) {
    OutputPump pump = new OutputPump(from, echo, log);
    pump.thread.start();
    return pump;
  }

  /** If the reader of the echo has gone, the script gets a broken pipe, as it would without us. */
  private void pump(InputStream from, OutputStream echo, Consumer<String> log) {
    OutputLines lines = new OutputLines(log, System::nanoTime);
    byte[] buffer = new byte[1 << 16];
    try (from) {
      for (int count = 0; count >= 0; count = from.read(buffer)) {
        reading = false;
        lines.add(buffer, count);
        echo.write(buffer, 0, count);
        echo.flush();
        reading = true;
      }
    } catch (IOException e) {
      log.accept("trainyard: The output was closed: " + e.getMessage());
    }
    lines.finish();
  }

  /** Waits for a slow reader of the echo, but not for a process that has escaped with the pipe. */
  void await() throws InterruptedException {
    do {
      thread.join(2_000);
    } while (thread.isAlive() && !reading);
  }
}
