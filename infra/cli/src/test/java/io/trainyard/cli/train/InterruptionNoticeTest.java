package io.trainyard.cli.train;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.cli.ExampleSearches;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SubmitAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGINT")
class InterruptionNoticeTest {
  private static final String IGNORED = "SigIgn:";
  private static final long SIGINT = 1 << 1;

  private final CommandTestCluster cluster = new CommandTestCluster();
  private final AtomicInteger cancelled = new AtomicInteger();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void runContinuesAfterCtrlCAndTheProcessExitsWith130(@TempDir Path folder) throws Exception {
    cluster.on(
        "/send_task/cnn",
        new SubmitAnswer("r-1", "accepted", RunState.QUEUED, "/api/v1/runs/r-1", "/s"));
    cluster.on("/api/v1/runs/r-1", ExampleRuns.queued("r-1", null));
    countCancellations("/api/v1/runs/r-1/cancel");
    cluster.on("/logs/stream", exchange -> CommandTestCluster.events(exchange, "retry: 60000\n\n"));

    String notice =
        interrupt(folder, "QUEUED: Waits for a free worker", "train", "cnn", "--dataset", "own");

    assertThat(notice)
        .contains(
            """
            Run r-1 continues.
            To follow it: trainyard logs r-1 --follow
            To cancel it: trainyard cancel r-1
            """);
    assertThat(cancelled).hasValue(0);
  }

  @Test
  void searchContinuesAfterCtrlC(@TempDir Path folder) throws Exception {
    cluster.on("/api/v1/searches", ExampleSearches.submitted());
    String path = "/api/v1/searches/" + ExampleSearches.ID;
    cluster.on(path, ExampleSearches.paused());
    countCancellations(path + "/cancel");

    String notice =
        interrupt(
            folder,
            "PAUSED: is paused",
            "search",
            "cnn",
            "--dataset",
            "own",
            "--set",
            "dropout=0,0.2");

    assertThat(notice)
        .contains(
            """
            Search 5d1c9a72e8f04b36 continues.
            To see its trials: trainyard search show 5d1c9a72e8f04b36
            To cancel it: trainyard search cancel 5d1c9a72e8f04b36
            """);
    assertThat(cancelled).hasValue(0);
  }

  private void countCancellations(String path) {
    cluster.on(
        path,
        exchange -> {
          cancelled.incrementAndGet();
          exchange.close();
        });
  }

  /** Interrupts a command after this output, and returns what it prints to the error stream. */
  private String interrupt(Path folder, String after, String... words) throws Exception {
    assumeFalse(ignoresInterrupts(), "the shell that started the tests ignores SIGINT");
    cluster.on("/api/v1/datasets/own", dataset());
    Path out = folder.resolve("out");
    Path err = folder.resolve("err");
    Process command = start(out, err, words);
    try {
      await().until(() -> Files.readString(out, UTF_8).contains(after));

      new ProcessBuilder("kill", "-INT", Long.toString(command.pid())).start().waitFor();

      assertThat(command.waitFor(60, TimeUnit.SECONDS)).isTrue();
    } finally {
      command.destroyForcibly();
    }
    assertThat(command.exitValue()).isEqualTo(130);
    return Files.readString(err, UTF_8);
  }

  /** True for background jobs of scripts; child processes inherit this setting. */
  private static boolean ignoresInterrupts() throws IOException {
    Path status = Path.of("/proc/self/status");
    if (!Files.exists(status)) {
      return false;
    }
    return Files.readAllLines(status).stream()
        .filter(line -> line.startsWith(IGNORED))
        .map(line -> line.substring(IGNORED.length()).strip())
        .anyMatch(mask -> (Long.parseUnsignedLong(mask, 16) & SIGINT) != 0);
  }

  private Process start(Path out, Path err, String... words) throws IOException {
    ProcessBuilder program =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xshare:auto",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            CommandProcess.class.getName(),
            cluster.address().toString());
    program.command().addAll(List.of(words));
    return program.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
  }

  private static DatasetView dataset() {
    return new DatasetView(
        "d1",
        "own",
        "upload",
        false,
        CommandTestCluster.NOW,
        List.of(28, 28),
        10,
        List.of(),
        8,
        1,
        1,
        1,
        10,
        5,
        1,
        List.of(),
        DatasetManifest.IMAGE_CLASSIFICATION,
        List.of(),
        List.of(),
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
