package io.trainyard.localcluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrphanProcessCleanupTest {
  private final OrphanProcessCleanup cleanup = new OrphanProcessCleanup(Duration.ofMillis(500));

  @SuppressWarnings("NullAway.Init")
  private Process process;

  @TempDir Path folder;

  @BeforeEach
  void startProcess() throws Exception {
    process = new ProcessBuilder("sleep", "60").start();
  }

  @AfterEach
  void killProcess() {
    process.destroyForcibly();
  }

  @Test
  void terminatesARecordedProcess() throws Exception {
    Path file = folder.resolve("processes.json");
    new StartedProcessesFile(file).started("redis", process.pid());

    assertThat(cleanup.terminate(StartedProcessesFile.read(file))).isEqualTo(1);

    assertThat(process.waitFor(45, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void sparesAnotherProcessWithTheSamePid() throws Exception {
    ProcessIdentity earlier = new ProcessIdentity(process.pid(), "another start");

    assertThat(cleanup.terminate(List.of(earlier))).isZero();

    assertThat(process.isAlive()).isTrue();
  }

  @Test
  void killsAProcessThatIgnoresTheRequestToTerminate() throws Exception {
    Process stubborn =
        new ProcessBuilder("sh", "-c", "trap '' TERM; echo stubborn; sleep 60 & wait; wait")
            .start();
    assertThat(stubborn.inputReader().readLine()).isEqualTo("stubborn");

    cleanup.terminate(List.of(ProcessIdentity.of(stubborn.pid()).orElseThrow()));

    assertThat(stubborn.waitFor(45, TimeUnit.SECONDS)).isTrue();
    assertThat(stubborn.exitValue()).isEqualTo(137);
  }

  @Test
  void removesExitedProcessesFromTheFile() throws Exception {
    Path file = folder.resolve("processes.json");
    StartedProcessesFile startedProcesses = new StartedProcessesFile(file);
    startedProcesses.started("redis", process.pid());

    startedProcesses.ended("redis");

    assertThat(StartedProcessesFile.read(file)).isEmpty();
    assertThat(StartedProcessesFile.read(folder.resolve("none"))).isEmpty();
  }
}
