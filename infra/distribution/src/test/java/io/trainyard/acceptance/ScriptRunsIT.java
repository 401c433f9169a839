package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.trainyard.client.TrainyardClient;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptOutput;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.system.script.TrainingIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The run of a script is an ordinary run. */
@InBothModes
@OwnCluster(OwnCluster.SHARED)
@Tag("long")
class ScriptRunsIT {
  @TempDir Path folder;
  private final TestCluster cluster;
  private final TrainyardClient client;

  ScriptRunsIT(Mode mode) throws IOException {
    cluster = mode.shared();
    client = TeamMember.host(cluster).client();
  }

  @Test
  void theTrainingsOfACommandAreRunsInAGroup() {
    var command = new ScriptSpec(List.of("python", "folds.py"), "laptop", null, null, null);
    var request = new ScriptRequest(command, "given", List.of("mine"));
    String first = client.scripts().begin(request, UUID.randomUUID().toString()).runId();

    String second =
        client.scripts().training(first, new ScriptTraining(2, null, null, null)).runId();
    RunView named =
        client.scripts().training(first, new ScriptTraining(2, "fold", List.of("k=1"), null));
    RunView own =
        client.scripts().training(first, new ScriptTraining(1, "ignored", List.of("a"), null));

    assertThat(List.of(own, named))
        .extracting(RunView::runId, RunView::name, RunView::tags)
        .containsExactly(
            tuple(first, "given", List.of("group=" + first, "mine", "a")),
            tuple(TrainingIds.of(first, 2), "fold", List.of("group=" + first, "mine", "k=1")));
    for (String id : List.of(first, second)) {
      client.scripts().end(id, new ScriptEnd(RunState.SUCCEEDED, null, 0));
      client.runs().remove(id);
    }
  }

  @Test
  void itIsExportedDeletedAndImportedWithAllThatItHas() throws IOException {
    ReportedScript script = ReportedScript.begin(client, "0.1");
    script.report("0.1");
    for (String content : List.of("weights", "")) {
      Path file = Files.writeString(folder.resolve("file"), content);
      client
          .scripts()
          .storeFile(script.id(), "out/" + content + ".pt", file, TransferProgress.NONE);
    }
    String id = script.end(RunState.SUCCEEDED);
    assertThat(cluster.get("/logs/stream?run=" + id).body())
        .containsOnlyOnce("event: metric")
        .containsOnlyOnce("RUNNING")
        .containsOnlyOnce("SUCCEEDED")
        .contains("event: end");
    ScriptView before = client.runs().find(id).script();
    Path export = folder.resolve("script.zip");

    cluster.succeed("export", id, "-o", export.toString());
    client.runs().remove(id);
    String copy = client.transfers().take(export, TransferProgress.NONE).runs().get(0).runId();

    assertThat(client.runs().find(copy).script()).isEqualTo(before);
    assertThat(client.runs().series(copy, 10).curve("loss").orElseThrow().values())
        .containsExactly(2.5, 0.5);
    assertThat(client.runs().logs(copy, 10).lines())
        .extracting(LogLine::message)
        .containsExactly("epoch 1");
    assertThat(client.scripts().media(copy, "val/sample", 1).items())
        .containsExactly(ReportedScript.TEXT);
    cluster.succeed("files", copy, "-o", folder.toString());
    assertThat(folder.resolve("out/weights.pt")).hasContent("weights");
    assertThat(folder.resolve("out/.pt")).isEmptyFile();
    assertThatThrownBy(() -> new ReportedScript(client.scripts(), copy).report("1"))
        .hasMessageContaining("has not started");
    client.runs().remove(copy);
  }

  @Test
  void itIsShownWithoutStandInsAndRefusesWhatNeedsAModel() {
    String first = ReportedScript.begin(client, "0.1").end(RunState.SUCCEEDED);
    String second = ReportedScript.begin(client, "0.2").end(RunState.FAILED);
    String path = "/api/v1/runs/" + first;

    assertThat(cluster.succeed("show", second).out())
        .contains("python train.py", "lr: 0.2", "=val/Top1: NaN", "exit code 3")
        .containsPattern("val/sample +text +1 +1")
        .doesNotContain("MLP", "batch size");
    assertThat(cluster.succeed("compare", first, second).out())
        .containsPattern("config.lr +0.1 +0.2")
        .containsPattern("train loss, max +2.5000")
        .doesNotContain("items/s");
    assertThat(cluster.get("/api/v1/runs?model=mlp").body())
        .contains("total")
        .doesNotContain(first);
    assertThat(csv("/api/v1/runs?q=" + first))
        .contains("config.lr", "latest.loss", ",script,,")
        .doesNotContain(",128,");
    assertThat(csv(path + "/metrics").lines())
        .hasSize(4)
        .anyMatch(line -> line.endsWith(",'=val/Top1,NaN"));
    assertThat(
            List.of(
                cluster.post(path + "/retry", Map.of()),
                cluster.post(path + "/clone", Map.of()),
                cluster.post(path + "/continue", Map.of("epochs", 1)),
                cluster.get(path + "/report"),
                cluster.get("/api/v1/models/" + first + "/inputs"),
                cluster.get("/api/v1/models/" + first + "/assessment")))
        .allSatisfy(answer -> assertThat(answer.body()).contains("\"detail\"", "script"));
    List.of(first, second).forEach(client.runs()::remove);
  }

  @Test
  void aBatchThatCouldNotBeStoredOrExportedIsRefused() {
    ReportedScript script = ReportedScript.begin(client, "0.1");
    String path = "/api/v1/runs/" + script.id() + "/batches";
    Map<String, Object> nameless = Map.of("iteration", 1, "layers", List.of(Map.of("gradient", 1)));
    ScriptOutput large =
        new ScriptOutput(2, 0, List.of("x".repeat(2 * ScriptLimits.MAX_BATCH_BYTES)), null);

    assertThat(
            cluster
                .post(path, Map.of("batches", List.of(Map.of("sequence", 2, "network", nameless))))
                .body())
        .contains("lacks ScriptBatch.network.layers.layer");
    assertThat(
            cluster
                .post(path, Map.of("batches", List.of(Map.of("sequence", 2, "output", large))))
                .body())
        .contains("A batch can have at most");
    assertThat(client.runs().series(script.id(), 10).sequence()).isOne();
    client.runs().remove(script.end(RunState.CANCELLED));
  }

  private String csv(String path) {
    return cluster.send(cluster.request(path).header("Accept", "text/csv")).body();
  }
}
