package io.trainyard.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class LauncherWatchTest {
  @TempDir Path folder;

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void theWindowEndsWhenItsLauncherIsTerminated() throws IOException {
    Path closed = folder.resolve("closed");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process launcher =
        new ProcessBuilder(
                "sh",
                "-c",
                "\"$@\" & wait",
                "sh",
                java,
                "-cp",
                System.getProperty("java.class.path"),
                Window.class.getName(),
                closed.toString())
            .redirectErrorStream(true)
            .start();
    try (BufferedReader output = launcher.inputReader(StandardCharsets.UTF_8)) {
      assertThat(output.lines().anyMatch("open"::equals)).isTrue();
      ProcessHandle window = launcher.children().findFirst().orElseThrow();
      try {
        await().during(Duration.ofSeconds(1)).until(() -> Files.notExists(closed));

        launcher.destroy();

        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(closed));
      } finally {
        window.destroy();
      }
    } finally {
      launcher.destroy();
    }
  }

  /** Stands for the control center. */
  public static final class Window {
    private Window() {}

    public static void main(String[] args) throws IOException, InterruptedException {
      CountDownLatch ended = new CountDownLatch(1);
      LauncherWatch.whenEnded(ended::countDown);
      System.out.println("open");
      ended.await();
      Files.createFile(Path.of(args[0]));
    }
  }
}
