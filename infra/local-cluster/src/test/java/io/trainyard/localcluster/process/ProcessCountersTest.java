package io.trainyard.localcluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ProcessCountersTest {
  @Test
  @EnabledOnOs(OS.LINUX)
  void countsWhatIsWrittenAndRead(@TempDir Path folder) throws IOException {
    long pid = ProcessHandle.current().pid();
    ProcessCounters before = ProcessCounters.of(pid);

    assertThat(Files.readAllBytes(Files.write(folder.resolve("file"), new byte[20_000_000])).length)
        .isPositive();

    assertThat(ProcessCounters.of(pid).bytesPerSecondSince(before, 10)).isBetween(4e6, 5e6);
  }

  @Test
  void aProcessThatHasEndedHasNoFigures() {
    ProcessCounters gone = ProcessCounters.of(Integer.MAX_VALUE);

    assertThat(gone.processorSince(ProcessCounters.AT_START, 10)).isNull();
    assertThat(gone.bytesPerSecondSince(ProcessCounters.AT_START, 10)).isNull();
  }
}
