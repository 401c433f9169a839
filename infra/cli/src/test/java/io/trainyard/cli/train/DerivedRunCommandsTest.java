package io.trainyard.cli.train;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunView;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commands that create a run from another run. */
class DerivedRunCommandsTest {
  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private volatile RunView listed = ExampleRuns.failed("r-1");
  private volatile Object created = ExampleRuns.queued("r-2", null);

  @BeforeEach
  void runs() {
    cluster.on(
        "/api/v1/runs",
        exchange -> CommandTestCluster.json(exchange, 200, new RunList(List.of(listed), 1)));
    cluster.on("/api/v1/runs/r-2", ExampleRuns.succeeded("r-2"));
    for (String word : List.of("retry", "continue", "clone")) {
      cluster.on("/api/v1/runs/r-1/" + word, exchange -> made(word, exchange));
    }
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void followsARetryAcrossALostAttempt() {
    cluster.on(
        "/logs/stream",
        exchange ->
            CommandTestCluster.events(
                exchange,
                state("RUNNING", "runs on worker-1", 1, 0)
                    + state("PAUSING", "is being paused", 1, 0)
                    + state("PAUSED", "is paused until somebody resumes it", 1, 0)
                    + state("QUEUED", "waits for a free worker (attempt 1: was killed)", 1, 0)
                    + state("RUNNING", "runs on worker-2", 2, 1430)
                    + state("SUCCEEDED", "has succeeded", 2, 1430)
                    + "event: end\ndata: {\"runId\":\"r-2\",\"state\":\"SUCCEEDED\"}\n\n"));

    assertThat(cluster.run("retry", "last")).isZero();

    assertThat(cluster.lines())
        .containsSubsequence(
            "RUNNING: runs on worker-1",
            "PAUSING: is being paused",
            "PAUSED: is paused until somebody resumes it; to continue: `trainyard resume r-2`",
            "QUEUED: waits for a free worker (attempt 1: was killed)",
            "RUNNING: runs on worker-2 (attempt 2, from iteration 1,430)",
            "Run r-2 SUCCEEDED.",
            "Expect about 98.7 % right (98.4 to 99.0). Always guessing gives 59 %.");
    assertThat(cluster.out()).doesNotContain("Starting the default local cluster");
  }

  @Test
  void aCloneOnAnotherDatasetEndsWithWhetherItHelped() throws IOException {
    cluster.on(
        "/logs/stream",
        exchange ->
            CommandTestCluster.events(
                exchange, "event: end\ndata: {\"runId\":\"r-2\",\"state\":\"SUCCEEDED\"}\n\n"));
    assertThat(cluster.run("clone", "r-1", "--dataset", "photos@2")).isZero();
    assertThat(cluster.err()).contains("The models cannot be compared");
    JsonNode improvement = Json.tree(Golden.answer(Route.MODEL_IMPROVEMENT).orElseThrow());
    cluster.on("/api/v1/models/r-2/improvement", improvement);

    assertThat(cluster.run("clone", "r-1", "--dataset", "photos@2")).isZero();
    assertThat(cluster.lines()).endsWith(improvement.get("sentence").asText());
    assertThat(cluster.run("clone", "r-1", "--dataset", "photos@2", "--json")).isZero();
    assertThat(cluster.lines())
        .last()
        .asString()
        .contains("\"improvement\":{\"outcome\":\"better\"");
    assertThat(asked).containsOnly("clone {\"dataset\":\"photos@2\"}");
  }

  @Test
  void aModelThatIsTrainedAgainGetsTheNextNumber() throws IOException {
    ObjectNode run = (ObjectNode) Json.tree(Json.bytes(ExampleRuns.failed("r-1")));
    run.put("name", "photos-model-2");
    listed = Json.read(Json.bytes(run), RunView.class);

    assertThat(cluster.run("clone", "r-1", "--dataset", "photos@2", "--detach")).isZero();

    assertThat(asked).singleElement().asString().contains("\"name\":\"photos-model-3\"");
  }

  @Test
  void warnsAboutALearningRateWithWhichTrainingDiverges() throws IOException {
    ObjectNode run = (ObjectNode) Json.tree(Json.bytes(ExampleRuns.queued("r-2", null)));
    run.withObject("/hyperparameters").put("learningRate", 5);
    created = run;

    for (List<String> command :
        List.of(
            List.of("retry", "r-1"),
            List.of("continue", "r-1", "--epochs", "3"),
            List.of("clone", "r-1", "--set", "learning-rate=5"))) {
      String before = cluster.err();
      assertThat(run(command, "--detach", "--json")).as(cluster.err()).isZero();
      assertThat(cluster.err().substring(before.length()))
          .contains("training usually diverges with a learning rate above 1");
    }
    assertThat(cluster.out()).doesNotContain("diverges");
  }

  private int run(List<String> command, String... options) {
    return cluster.run(Stream.concat(command.stream(), Stream.of(options)).toArray(String[]::new));
  }

  @Test
  void continuesAndClonesRunsWithTheGivenSettings() {
    assertThat(cluster.run("continue", "r-1", "--epochs", "3", "--detach")).isZero();
    assertThat(cluster.run("continue", "r-1", "--epochs", "3", "--from", "best", "--detach"))
        .isZero();
    assertThat(
            cluster.run(
                "clone",
                "r-1",
                "--set",
                "model=lstm",
                "--set",
                "learning-rate=0.5",
                "--set",
                "batchSize=64",
                "--set",
                "tags=a,b",
                "--set",
                "priority=-3",
                "--set",
                "workers=2",
                "--set",
                "units=64,32",
                "--set",
                "warmup-epochs=0.5",
                "--detach"))
        .isZero();

    assertThat(asked)
        .containsExactly(
            "continue {\"epochs\":3}",
            "continue {\"epochs\":3,\"from\":\"best\"}",
            "clone {\"model\":\"lstm\",\"batchSize\":64,\"learningRate\":0.5,"
                + "\"workers\":2,\"tags\":[\"a\",\"b\"],\"priority\":-3,\"units\":[64,32],"
                + "\"warmupEpochs\":0.5}");
    assertThat(cluster.lines()).contains("To cancel it: trainyard cancel r-2");
  }

  @Test
  void rejectsInvalidSettingsBeforeAnyRequest() {
    assertThat(cluster.run("continue", "r-1")).isEqualTo(2);
    assertThat(cluster.run("continue", "r-1", "--epochs", "0")).isEqualTo(2);
    assertThat(cluster.run("continue", "r-1", "--epochs", "1", "--from", "first")).isEqualTo(2);
    assertThat(cluster.run("clone", "r-1", "--set", "colour=red")).isEqualTo(2);
    assertThat(cluster.run("clone", "r-1", "--set", "epochs=many")).isEqualTo(2);
    assertThat(cluster.run("clone", "r-1", "--set", "priority=200")).isEqualTo(2);
    assertThat(cluster.run("clone", "r-1", "--set", "model=gan")).isEqualTo(2);
    assertThat(cluster.run("clone", "r-1", "--set", "model=mlp", "--set", "filters=8"))
        .isEqualTo(2);
    assertThat(cluster.run("clone", "r-1", "--set", "workers=two")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--priority", "-101")).isEqualTo(2);

    assertThat(asked).isEmpty();
    assertThat(cluster.err())
        .contains("There is no setting \"colour\". The settings are model, dataset, workers,")
        .contains("epochs must be a whole number from 1 to 10000, not many.")
        .contains("from must be last or best, not first.")
        .contains("filters does not apply to MLP models.")
        .contains("\"two\" is not a valid number for workers.")
        .contains("priority must be a whole number from -100 to 100, not 200.")
        .contains("\"gan\" is no model type");
  }

  private void made(String word, HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    assertThat(exchange.getRequestHeaders().getFirst("Idempotency-Key")).isNotBlank();
    asked.add(word + " " + body);
    CommandTestCluster.json(exchange, 202, created);
  }

  private static String state(String state, String reason, int attempt, long from) {
    return """
    event: state
    data: {"runId":"r-2","state":"%s","reason":"%s","attempt":%d,"resumedFrom":%d}

    """
        .formatted(state, reason, attempt, from);
  }
}
