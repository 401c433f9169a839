package io.trainyard.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.search.SearchList;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.LogLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientCommandsTest {
  private final CommandTestCluster cluster = new CommandTestCluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void listsRunsInATable() {
    cluster.on(
        "/api/v1/runs",
        new RunList(
            List.of(ExampleRuns.queued("r-2", "night\u001b[2J"), ExampleRuns.succeeded("r-1")), 2));
    cluster.on("/api/v1/searches", new SearchList(List.of()));

    assertThat(cluster.run("runs")).isZero();

    assertThat(cluster.lines())
        .containsExactly(
            "RUN  NAME       MODEL  DATASET  STATE      PROGRESS                          "
                + " SUBMITTED",
            "r-2  night?[2J  CNN    mnist    QUEUED     Waits for a free worker (2 busy).  3 min"
                + " ago, 20:57:00",
            "r-1  -          CNN    mnist    SUCCEEDED  98.71 % accuracy                   3 min"
                + " ago, 20:57:00");
  }

  @Test
  void rejectsAnUnknownStateAndAnInvalidLimit() {
    assertThat(cluster.run("runs", "--state", "asleep")).isEqualTo(2);
    assertThat(cluster.run("runs", "--limit", "0")).isEqualTo(2);
    assertThat(cluster.err()).contains("asleep").contains("--limit must be from 1 to 500, not 0.");
  }

  @Test
  void showsTheDetailsOfARun() {
    cluster.on("/api/v1/runs", new RunList(List.of(ExampleRuns.failed("r-1")), 1));
    cluster.on("/api/v1/runs/r-1", ExampleRuns.failed("r-1"));

    assertThat(cluster.run("show", "last")).isZero();

    assertThat(cluster.out())
        .contains("FAILED: The loss became infinite?[2J at iteration 7.", "error       DIVERGED")
        .contains("2026-11-23 20:57:00 (3 min ago)")
        .contains("epochs 2; batch size 128; learning rate 0.001; seed 42");
  }

  @Test
  void showsTheAdditionalHyperparametersOfARun() {
    cluster.on("/api/v1/runs", new RunList(List.of(ExampleRuns.stoppedEarly("r-1")), 1));
    cluster.on("/api/v1/runs/r-1", ExampleRuns.stoppedEarly("r-1"));

    assertThat(cluster.run("show", "last")).isZero();

    assertThat(cluster.lines())
        .contains(
            "settings    epochs 20; batch size 128; learning rate 0.001; seed 42; dropout 0.2; optimizer adam; patience 1",
            "epochs      stopped early after epoch 2 of 20 and kept the network of epoch 1",
            "validation  98.60 % after the best epoch, 1");
  }

  @Test
  void rejectsAReferenceThatMatchesSeveralRuns() {
    cluster.on(
        "/api/v1/runs",
        new RunList(List.of(ExampleRuns.queued("r-2", "x"), ExampleRuns.queued("r-1", "x")), 2));

    assertThat(cluster.run("cancel", "x")).isEqualTo(2);

    assertThat(cluster.err()).contains("matches several runs: r-2 (x), r-1 (x).");
  }

  @Test
  void printsWhyARunCannotBeCancelled() {
    cluster.on("/api/v1/runs", new RunList(List.of(ExampleRuns.succeeded("r-1")), 1));
    cluster.refusing(
        "/api/v1/runs/r-1/cancel", ErrorCode.ILLEGAL_TRANSITION, "Run r-1 has SUCCEEDED already.");

    assertThat(cluster.run("cancel", "r-1")).isEqualTo(1);

    assertThat(cluster.err()).isEqualTo("Run r-1 has SUCCEEDED already.\n");
  }

  @Test
  void namesTheTokenThatTheClusterRejects() {
    cluster.refusing("/api/v1/runs", ErrorCode.UNAUTHORIZED, "Send the access token.");

    assertThat(cluster.run("runs")).isEqualTo(1);

    assertThat(cluster.err())
        .isEqualTo(
            "Send the access token. The access token in %s belongs to another cluster.%n"
                .formatted(Path.of("home", "token")));
  }

  @Test
  void replacesControlCharactersInLogLines() {
    LogLine line =
        new LogLine("worker-1", "r-1", 1, 1, "WARN", "x", "a\u001b[31m\nb", CommandTestCluster.NOW);
    cluster.on("/api/v1/runs", new RunList(List.of(ExampleRuns.succeeded("r-1")), 1));
    cluster.on("/api/v1/runs/r-1/logs", new LogHistory("r-1", List.of(line), true));

    assertThat(cluster.run("logs", "r-1")).isZero();

    assertThat(cluster.lines()).containsExactly("21:00:00 WARN  worker-1  [r-1] a?[31m?b");
  }

  @Test
  void followsTheLogUntilTheRunEnds() {
    cluster.on("/api/v1/runs", new RunList(List.of(ExampleRuns.queued("r-1", null)), 1));
    cluster.on("/api/v1/runs/r-1", ExampleRuns.succeeded("r-1"));
    cluster.on(
        "/logs/stream",
        exchange ->
            CommandTestCluster.events(
                exchange,
                """
                id: 1
                data: {"nodeId":"worker-1","sequence":1,"level":"INFO","logger":"x",
                data: "message":"hello","at":"2026-11-23T21:00:00Z"}

                event: end
                data: {"runId":"r-1","state":"SUCCEEDED"}

                """));

    assertThat(cluster.run("logs", "last", "--follow", "--json")).isZero();

    assertThat(cluster.lines())
        .singleElement()
        .asString()
        .startsWith("{\"event\":\"log\",\"nodeId\":\"worker-1\"");
  }

  @Test
  void downloadsTheNewestModelAndDoesNotReplaceAnExistingFile(@TempDir Path folder)
      throws IOException {
    byte[] bytes = "model".getBytes(UTF_8);
    String id = "9372c470eeadd5ecd9c3c74c2b3cb633f8e2f2fad799250a0f70d652b6b825e4";
    cluster.on("/api/v1/models", ModelList.of(List.of(model(id))));
    cluster.on(
        "/api/v1/models/" + id + "/content",
        exchange -> {
          exchange.sendResponseHeaders(200, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    String target = folder.resolve("m.zip").toString();

    assertThat(cluster.run("model", "download", "last", "--output", target)).isZero();
    assertThat(cluster.run("model", "download", "9372", "--output", target)).isEqualTo(2);

    assertThat(Path.of(target)).hasBinaryContent(bytes);
    assertThat(cluster.err()).contains("exists; choose another --output");
  }

  @Test
  void printsTheTokenOrTheHeaderFile() {
    assertThat(cluster.run("token")).isZero();
    assertThat(cluster.run("token", "--header")).isZero();

    assertThat(cluster.lines())
        .containsExactly("secret", Path.of("home", "auth-header").toString());
  }

  @Test
  void everyCommandHasHelpAndACompletionScriptExists() {
    for (String command :
        List.of(
            "train",
            "runs",
            "show",
            "logs",
            "pause",
            "resume",
            "stop",
            "cancel",
            "retry",
            "continue",
            "clone",
            "steer",
            "priority",
            "tag",
            "note",
            "archive",
            "rm",
            "token")) {
      assertThat(cluster.run(command, "--help")).isZero();
    }
    assertThat(cluster.run("dataset", "add", "--help")).isZero();
    assertThat(cluster.run("completion")).isZero();
    assertThat(cluster.run("dataset")).isEqualTo(2);

    assertThat(cluster.out())
        .contains("Usage: trainyard train [TYPE] FILE|FOLDER [OPTIONS]")
        .contains("trainyard train cnn")
        .contains("complete -F");
  }

  @Test
  void suggestsToStartAClusterIfNoneRuns() {
    cluster.close();

    assertThat(cluster.run("runs")).isEqualTo(1);

    assertThat(cluster.err()).contains("start one with `trainyard start`.");
  }

  private static ModelView model(String id) {
    return new ModelView(
        id,
        "r-1",
        null,
        ModelType.CNN,
        "d1",
        "mnist",
        Hyperparameters.defaultsOf(ModelType.CNN),
        2,
        0.98,
        225_034,
        5,
        CommandTestCluster.NOW,
        List.of("production"),
        null,
        null,
        null,
        null);
  }
}
