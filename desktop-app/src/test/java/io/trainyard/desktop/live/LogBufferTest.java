package io.trainyard.desktop.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.telemetry.LogLine;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogBufferTest {
  private final LogBuffer log = new LogBuffer();

  @Test
  void ordersTheLinesOfDifferentNodesByTime() {
    log.add(List.of(line("worker-1", 19, "attempt 1"), line("worker-1", 21, "loaded")));
    log.add(List.of(line("master", 16, "The task was sent")));

    assertThat(log.lines())
        .extracting(LogLine::message)
        .containsExactly("The task was sent", "attempt 1", "loaded");
  }

  private static LogLine line(String node, int second, String message) {
    Instant at = Instant.ofEpochSecond(second);
    return new LogLine(node, "r", 1, second, "INFO", "l", message, at);
  }
}
