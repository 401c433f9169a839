package io.trainyard.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The container of the proxy goes on when nginx ends, because Docker would release its ports. */
class ProxyScriptTest {
  /** Writes the ids of its main process and of a worker process into a file. */
  private static final String NGINX =
      """
      #!/bin/sh
      sleep 60 &
      echo $$ $! >>"$STARTS"
      wait
      """;

  private static final Duration LIMIT = Duration.ofSeconds(30);

  private @TempDir Path folder;
  private Process script;

  @BeforeEach
  void start() throws IOException {
    OptionalTool.orSkip("setsid", "util-linux");
    Path nginx = Files.writeString(folder.resolve("nginx"), NGINX);
    assertThat(nginx.toFile().setExecutable(true)).isTrue();
    ProcessBuilder builder =
        new ProcessBuilder("sh", InfraFiles.COMPOSE.resolve("proxy/proxy.sh").toString())
            .redirectError(folder.resolve("errors").toFile());
    builder.environment().put("STARTS", folder.resolve("starts").toString());
    builder.environment().merge("PATH", folder.toString(), (path, own) -> own + ":" + path);
    script = builder.start();
  }

  @AfterEach
  void end() throws IOException {
    if (script != null) {
      script.destroyForcibly();
      processes().flatMap(List::stream).forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Test
  void startsNginxAgainWithoutOldProcesses() throws IOException {
    List<ProcessHandle> first = awaitStart(1);

    first.get(0).destroyForcibly();
    List<ProcessHandle> second = awaitStart(2);

    await().atMost(LIMIT).until(() -> first.stream().noneMatch(ProxyScriptTest::runs));
    assertThat(second).allMatch(ProcessHandle::isAlive);
    assertThat(script.isAlive()).isTrue();
    assertThat(folder.resolve("errors")).content().contains("exit code 137");
  }

  /** A process whose exit code nobody has read counts as alive, but has no command. */
  private static boolean runs(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }

  @Test
  void endsWithNginxWhenDockerStopsTheContainer() throws Exception {
    ProcessHandle nginx = awaitStart(1).get(0);

    script.destroy();

    assertThat(script.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(script.exitValue()).isZero();
    assertThat(nginx.isAlive()).isFalse();
  }

  /** The processes of the given start of nginx, the main process first. */
  private List<ProcessHandle> awaitStart(int count) throws IOException {
    await().atMost(LIMIT).until(() -> processes().count() == count);
    return processes().skip(count - 1).findFirst().orElseThrow();
  }

  private Stream<List<ProcessHandle>> processes() throws IOException {
    Path starts = folder.resolve("starts");
    List<String> lines = Files.exists(starts) ? Files.readAllLines(starts) : List.of();
    return lines.stream()
        .map(ids ->
            Stream.of(ids.split(" ", -1))
                .flatMap(id -> ProcessHandle.of(Long.parseLong(id)).stream())
                .toList());
  }
}
