package io.trainyard.desktop.live;

import io.trainyard.contract.telemetry.LogLine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/** The latest log lines. Thread-safe. */
public final class LogBuffer {
  static final int MAX_LINES = 20_000;

  private final Deque<LogLine> lines = new ArrayDeque<>();
  private long version;

  public synchronized void add(List<LogLine> added) {
    for (LogLine line : added) {
      lines.addLast(line);
      if (lines.size() > MAX_LINES) {
        lines.removeFirst();
      }
    }
    version++;
  }

  public synchronized void clear() {
    if (!lines.isEmpty()) {
      lines.clear();
      version++;
    }
  }

  public synchronized long version() {
    return version;
  }

  /** Returns the lines sorted by time, because those of different nodes arrive in any order. */
  public List<LogLine> lines() {
    List<LogLine> sorted;
    synchronized (this) {
      sorted = new ArrayList<>(lines);
    }
    sorted.sort(Comparator.comparing(LogLine::at));
    return sorted;
  }
}
