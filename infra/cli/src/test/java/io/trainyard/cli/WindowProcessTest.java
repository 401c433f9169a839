package io.trainyard.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class WindowProcessTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @Test
  void passesOnTheOutputAndTheExitCode() throws Exception {
    assertThat(shell("echo no display; exit 3").await(output, LONG)).isEqualTo(3);

    assertThat(output).hasToString("no display\n");
  }

  @Test
  @Timeout(60)
  void endsAProcessThatContinuesWithoutItsWindow() throws Exception {
    WindowProcess window = shell("exec >/dev/null; exec sleep 600");

    assertThat(window.await(output, Duration.ofMillis(100))).isZero();

    assertThat(window.process().isAlive()).isFalse();
  }

  @Test
  @Timeout(60)
  void endsAnUnattendedWindowThatStaysOpenAsFailed() throws Exception {
    WindowProcess window = shell("exec sleep 600");

    assertThat(window.awaitEnd(output, Duration.ofSeconds(1))).isNotZero();

    assertThat(window.process().isAlive()).isFalse();
  }

  private static WindowProcess shell(String script) throws IOException {
    return new WindowProcess(new ProcessBuilder("sh", "-c", script).start());
  }
}
