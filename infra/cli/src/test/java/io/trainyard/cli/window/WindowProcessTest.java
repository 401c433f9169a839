package io.trainyard.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.awaitility.Awaitility;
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

  @Test
  @Timeout(60)
  void aSignalForTheCommandEndsTheWindow() throws Exception {
    String java = ProcessHandle.current().info().command().orElseThrow();
    String classPath = System.getProperty("java.class.path");
    Process command = new ProcessBuilder(java, "-cp", classPath, Command.class.getName()).start();
    try (BufferedReader lines = command.inputReader(StandardCharsets.UTF_8)) {
      assertThat(lines.readLine()).isEqualTo("open");
      ProcessHandle window = command.children().findFirst().orElseThrow();

      command.destroy();

      // A process that nobody has reaped counts as alive, but has no command.
      Awaitility.await().until(() -> window.info().command().isEmpty());
    } finally {
      command.destroyForcibly();
    }
  }

  static final class Command {
    private Command() {}

    public static void main(String[] args) throws Exception {
      shell("echo open; exec sleep 100").await(System.out, LONG);
    }
  }

  private static WindowProcess shell(String script) throws IOException {
    return new WindowProcess(new ProcessBuilder("sh", "-c", script).start());
  }
}
