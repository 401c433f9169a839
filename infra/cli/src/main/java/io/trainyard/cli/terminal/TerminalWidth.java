package io.trainyard.cli.terminal;

import io.trainyard.localcluster.windows.WindowsConsole;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * The current width of the terminal in columns, measured at most every two seconds. For one thread.
 */
final class TerminalWidth implements IntSupplier {
  private static final int DEFAULT_COLUMNS = 80;
  private static final int MIN_COLUMNS = 20;
  private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private int width = DEFAULT_COLUMNS;
  private long measuredAt = System.nanoTime() - CACHE_NANOS - 1;

  @Override
  public int getAsInt() {
    if (System.nanoTime() - measuredAt > CACHE_NANOS) {
      width = measure();
      measuredAt = System.nanoTime();
    }
    return width;
  }

  private static int measure() {
    Optional<WindowsConsole> windows = WindowsConsole.of(WindowsConsole.OUTPUT);
    if (windows.isPresent()) {
      return usable(windows.get().columns());
    }
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (InputStream answer = stty.getInputStream()) {
        return columns(new String(answer.readAllBytes(), StandardCharsets.US_ASCII));
      }
    } catch (IOException e) {
      // There is no stty.
      return DEFAULT_COLUMNS;
    }
  }

  /** Parses the output of stty, "rows columns". */
  static int columns(String size) {
    String[] fields = size.strip().split(" ", -1);
    if (fields.length != 2 || !fields[1].matches("[0-9]{1,5}")) {
      return DEFAULT_COLUMNS;
    }
    return usable(Integer.parseInt(fields[1]));
  }

  private static int usable(int columns) {
    return columns == 0 ? DEFAULT_COLUMNS : Math.max(MIN_COLUMNS, columns);
  }
}
