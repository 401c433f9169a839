package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code trainyard run} as a process of its own, with signals and with MLflow's real clients. */
@Tag("long")
class RunScriptIT {
  private static final String PROGRAM =
      Path.of("target/trainyard/bin/trainyard").toAbsolutePath().toString();

  private final TestCluster cluster = TestCluster.shared();
  @TempDir private Path folder;

  /** In a process group of its own, as a shell starts it. */
  private Process start(String name, String... command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            "env", "--default-signal=INT", "setsid", PROGRAM, "run", "--name", name, "--");
    builder.command().addAll(List.of(command));
    builder.environment().put("TRAINYARD_HOME", cluster.home().toString());
    return builder.directory(folder.toFile()).start();
  }

  private JsonNode run(String name) {
    return cluster.getJson("/api/v1/runs/" + name);
  }

  @Test
  void theScriptHasItsInputArgumentsStreamsAndExitCode() throws Exception {
    Files.writeString(folder.resolve("options"), "expanded");
    Process command =
        start(
            "streams",
            "sh",
            "-c",
            "cat; echo \"$1$TRAINYARD_HOME\"; echo bad >&2; exit 7",
            "sh",
            "@options");
    try (Writer input = command.outputWriter()) {
      input.write("typed ");
    }

    assertThat(command.getInputStream()).hasContent("typed @options");
    assertThat(command.errorReader().lines()).contains("bad");
    assertThat(command.waitFor()).isEqualTo(7);
    assertThat(run("streams").at("/script/exitCode").asInt()).isEqualTo(7);
    await().until(() -> cluster.succeed("logs", "streams").out().contains("typed @options"));
  }

  @Test
  void ctrlCReachesTheScriptOnceAndLetsItSave() throws Exception {
    String script =
        """
        import signal, threading
        try:
            print("ready"); signal.pause()
        except KeyboardInterrupt:
            threading.Event().wait(2); print("saved"); exit(5)
        """;
    Process command = start("interrupted", "python3", "-c", script);
    assertThat(command.inputReader().readLine()).isEqualTo("ready");

    cluster.shell("kill -INT -" + command.pid());

    assertThat(command.inputReader().readLine()).isEqualTo("saved");
    assertThat(command.waitFor()).isEqualTo(5);
    assertThat(run("interrupted").path("state").asText()).isEqualTo("CANCELLED");
  }

  @Test
  void aKilledCommandTakesTheScriptAlongAndTheNextOneEndsItsRun() throws Exception {
    Process command = start("killed", "sh", "-c", "tail -f /dev/null & echo $!; wait");
    ProcessHandle child =
        ProcessHandle.of(Long.parseLong(command.inputReader().readLine())).orElseThrow();

    command.destroyForcibly().waitFor();

    await().until(() -> child.info().command().isEmpty());
    assertThat(start("next", "true").waitFor()).isZero();
    assertThat(run("killed").path("reason").asText()).contains("was killed");
  }

  @Test
  void inATerminalTheScriptHasOneAndItsRunKeepsTheUncommittedChanges() throws Exception {
    Files.writeString(folder.resolve("pause.py"), "answer = 41\nbreakpoint()\n");
    String user =
        """
        import os, pty, sys
        os.system("git init -q && git add pause.py")
        pid, terminal = pty.fork()
        if not pid:
            os.execve(sys.argv[1], sys.argv[1:], os.environ | {"TERM": "xterm"})
        for keys in (b"p answer + 1\\r", b"\\x1bOA\\r", b"c\\r"):
            seen = b""
            while b"(Pdb) " not in seen.split(b"42")[-1] or (keys[:1] != b"p" and b"42" not in seen):
                seen += os.read(terminal, 65536)
            os.write(terminal, keys)
        sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
        """;
    String python = RealWeights.python("client-python", "worker-node/client-python");
    ProcessBuilder builder =
        new ProcessBuilder(python, "-c", user, PROGRAM, "run", "--name=pdb", python, "pause.py");
    builder.environment().put("TRAINYARD_HOME", cluster.home().toString());
    Process command = builder.directory(folder.toFile()).start();

    try {
      assertThat(command.waitFor(Duration.ofMinutes(1))).isTrue();
    } finally {
      command.toHandle().destroy();
    }
    assertThat(command.exitValue()).isZero();
    assertThat(run("pdb").at("/script/files").findValuesAsText("name"))
        .contains("trainyard/changes.diff");
  }

  @Test
  void ourOwnClientReportsThroughTheRelay() throws Exception {
    String script =
        """
        import trainyard
        with trainyard.init(name="inner", config={"lr": 0.1}) as run:
            run.log({"loss": 0.5}, step=3)
            raise ValueError("no data")
        """;
    String python = RealWeights.python("client-python", "worker-node/client-python");

    assertThat(start("outer", python, "-c", script).waitFor()).isOne();

    JsonNode run = run("outer");
    assertThat(run.path("reason").asText()).isEqualTo("ValueError: no data");
    assertThat(run.at("/script/config/lr").asText()).isEqualTo("0.1");
    assertThat(run.at("/script/summary/latest/loss").asDouble()).isEqualTo(0.5);
  }

  @Test
  void whatTheRealClientsOfMlflowReportArrivesAsAGroupOfRuns() {
    ShellCommand.Result result =
        ShellCommand.run(
            folder,
            Map.of(
                "TRAINYARD_HOME",
                cluster.home().toString(),
                "HF_HUB_OFFLINE",
                "1",
                "MLFLOW_DISABLE_TELEMETRY",
                "true"),
            List.of(
                PROGRAM,
                "run",
                "--json",
                "--",
                RealWeights.python("pytorch-benchmark", "infra/benchmarks"),
                Path.of("src/test/resources/scripts/mlflow_clients.py")
                    .toAbsolutePath()
                    .toString()));

    assertThat(result.exitCode()).as(result.err()).isZero();
    assertThat(result.err())
        .containsPattern("refused: ENDPOINT_NOT_FOUND.*cannot answer.* at once");
    String id = result.json().path("runId").asText();
    JsonNode run = run(id);
    assertThat(run.path("name").asText()).isEqualTo("unchanged");
    assertThat(run.path("tags").toString()).isEqualTo("[\"group=%s\",\"stage=trial\"]", id);
    assertThat(run.at("/script/config/rate").asText()).isEqualTo("0.1");
    assertThat(run.at("/script/files").findValuesAsText("name"))
        .contains("texts/notes ä+.txt", "model/model.pkl");
    assertThat(steps(id))
        .containsAllEntriesOf(Map.of("plain", "[0,10,20]", "stepless", "[0,1,2]", "odd", "[0]"));
    for (String name : List.of("by-lightning", "copied")) {
      assertThat(run(name).at("/script/config/width").asText()).isEqualTo("2");
      assertThat(run(name).at("/script/files").findValuesAsText("name"))
          .anyMatch(file -> file.endsWith(".ckpt"));
      assertThat(steps(name)).containsEntry("lightning_loss", "[0,1,2,3]");
    }
    assertThat(run("by-transformers").at("/script/config/hidden_size").asText()).isEqualTo("8");
    // Transformers logs through a pool of threads, so its points arrive in any order.
    assertThat(steps("by-transformers").getOrDefault("loss", "").split("\\D", -1))
        .containsOnlyOnce("1", "2", "3", "4", "5");
  }

  private Map<String, String> steps(String run) {
    Map<String, String> steps = new HashMap<>();
    cluster
        .getJson("/api/v1/runs/" + run + "/series")
        .path("curves")
        .forEach(curve -> steps.put(curve.path("name").asText(), curve.path("steps").toString()));
    return steps;
  }
}
