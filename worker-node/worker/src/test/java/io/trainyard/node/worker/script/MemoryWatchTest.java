package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class MemoryWatchTest {
  @TempDir Path folder;

  /** The script takes about 100 kB. */
  @ParameterizedTest
  @CsvSource({"200, 5, 0, true", "200, 50, 0, false", "200, 5, 50, false", "9000000, 5, 0, false"})
  void aScriptIsKilledIfItFillsTheMemory(long total, long available, long swap, boolean killed)
      throws IOException {

    MemoryWatch watch =
        new MemoryWatch(
            Files.writeString(
                folder.resolve("meminfo"),
                "MemTotal: %d kB\nMemAvailable: %d kB\nSwapFree: %d kB\n"
                    .formatted(total, available, swap)));
    Process script = new ProcessBuilder("sh", "-c", "echo; read line").start();
    try {
      assertThat(script.getInputStream().read()).isEqualTo('\n');
      watch.check(script);

      assertThat(watch.hasKilled()).isEqualTo(killed);
      await().until(() -> script.isAlive() != killed);
    } finally {
      script.destroy();
    }
  }
}
