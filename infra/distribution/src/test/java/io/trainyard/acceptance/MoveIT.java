package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.faults.SmallDigitsDataset;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.mode.HomeMode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Everything moves from the embedded mode into a cluster and back, also after a kill. */
@OwnCluster
@Tag("long")
@Tag("release")
class MoveIT {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  @TempDir Path folder;

  private final TestCluster home =
      TestCluster.stopped(
          Path.of(System.getProperty("java.io.tmpdir")), Map.of("TRAINYARD_PORTS", "any"));

  private final SoftAssertions softly = new SoftAssertions();
  private String token = "";
  private String whole = "";

  @AfterEach
  void stop() {
    home.close();
    softly.assertAll();
  }

  @Test
  void nothingIsLostOnTheWayThereAndBack() throws IOException {
    String paused = fillEmbeddedMode();
    Map<String, JsonNode> before = observe();

    killAMoveWhileItCopies();
    assertThat(HomeMode.of(TrainyardHome.open(home.home())).topology())
        .isEqualTo(Topology.embedded());
    assertThat(home.succeed("up", "--detach", "--workers", "1").out())
        .contains("Moving the data from the embedded mode", "copying: ", "The data has moved");

    assertMovedTo("default", before);
    home.succeed("resume", paused);
    home.awaitSuccess(paused);
    assertThat(modelOf(paused)).isNotEmpty().isEqualTo(modelOf(whole));

    Map<String, JsonNode> inCluster = observe();
    home.succeed("--cluster", "embedded", "up", "--detach");

    assertMovedTo("embedded", inCluster);
    home.succeed("train", "mlp", "--dataset", TinyDataset.TABLE.name(), "--epochs", "1");
  }

  /** Returns the paused run. */
  private String fillEmbeddedMode() throws IOException {
    home.succeed("start");
    String table = TinyDataset.TABLE.storeIn(home, folder);
    home.succeed("train", "mlp", "--dataset", table, "--epochs", "2");
    home.succeed("model", "label", "last", "production");
    token = home.succeed("token", "create", "shop", "--label", "production").out().strip();
    home.succeed(
        "search",
        "mlp",
        "--dataset",
        table,
        "--set",
        "dropout=0,0.2",
        "--method",
        "grid",
        "--epochs",
        "2");
    home.storeSmallDigits();
    String paused = submit(1000);
    whole = submit(home.pauseNearItsEnd(paused));
    home.awaitSuccess(whole);
    return paused;
  }

  private void killAMoveWhileItCopies() {
    CompletableFuture<ShellCommand.Result> up =
        CompletableFuture.supplyAsync(
            () -> home.trainyard("up", "--detach"), work -> new Thread(work).start());
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .ignoreExceptions()
        .until(() ->
            up.isDone() || home.status().move().filter(move -> move.percent() > 0).isPresent());
    assertThat(up).as("the command ended early: %s", up.getNow(null)).isNotDone();
    ProcessHandle supervisor = ProcessHandle.of(home.status().supervisorPid()).orElseThrow();
    List<ProcessHandle> children = supervisor.descendants().toList();
    supervisor.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    assertThat(up.join().exitCode()).isEqualTo(1);
  }

  private void assertMovedTo(String topology, Map<String, JsonNode> before) throws IOException {
    assertThat(home.status().topology()).isEqualTo(topology);
    try (Stream<Path> files = Files.list(home.home())) {
      assertThat(
              files
                  .map(file -> file.getFileName().toString())
                  .filter(name -> name.startsWith("box-")))
          .containsExactly("box-" + topology);
    }
    observe().forEach((what, now) -> compare(topology + ": " + what, before.get(what), now));
    home.succeed("audit");
  }

  /** Names the field that differs, because the answers are long. */
  private void compare(String path, @Nullable JsonNode before, JsonNode now) {
    if (before == null || before.size() == 0 || before.size() != now.size()) {
      softly.assertThatObject(now).as(path).isEqualTo(before);
    } else if (before.isArray()) {
      for (int i = 0; i < before.size(); i++) {
        compare(path + "/" + i, before.get(i), now.path(i));
      }
    } else {
      before
          .fieldNames()
          .forEachRemaining(name -> compare(path + "/" + name, before.get(name), now.path(name)));
    }
  }

  private Map<String, JsonNode> observe() {
    Map<String, JsonNode> seen = new TreeMap<>();
    for (String route :
        List.of(
            "models",
            "searches",
            "datasets",
            "runs/" + whole,
            "runs/" + whole + "/metrics",
            "runs/" + whole + "/logs")) {
      HttpResponse<String> answer = home.get("/api/v1/" + route);
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      // Where live data continues is a position in shared topics, which moves on by itself.
      seen.put(route, ((ObjectNode) TestCluster.json(answer)).without("end"));
    }
    seen.put(
        "timeline", home.getJson("/api/v1/runs/" + whole + "/timeline").at("/lanes/0/slices/0"));
    HttpResponse<String> answer =
        home.send(
            home.request("/api/v1/models/production/predict")
                .setHeader("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .POST(
                    HttpRequest.BodyPublishers.ofByteArray(
                        Json.bytes(ItemRequest.ofRow(Map.of("colour", "red", "weight", 110))))));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    // These two fields describe the request, not the answer.
    ObjectNode prediction = (ObjectNode) TestCluster.json(answer);
    seen.put("prediction", prediction.remove(List.of("milliseconds", "loaded")));
    return seen;
  }

  private String submit(int epochs) {
    Map<String, Object> task =
        Map.of(
            "dataset",
            SmallDigitsDataset.NAME,
            "epochs",
            epochs,
            "folds",
            1,
            "units",
            List.of(128));
    HttpResponse<String> answer = home.post("/send_task/MLP", task);
    assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
    return TestCluster.json(answer).path("runId").asText();
  }

  private String modelOf(String run) {
    return run(run).at("/result/modelId").asText();
  }

  private JsonNode run(String run) {
    return home.getJson("/api/v1/runs/" + run);
  }
}
