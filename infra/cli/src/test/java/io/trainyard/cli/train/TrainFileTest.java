package io.trainyard.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.cli.train.TrainOptions.TrainArguments;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SubmitAnswer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code trainyard train} with a file, and without a model type. */
class TrainFileTest {
  @TempDir Path folder;

  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final AtomicInteger takenNames = new AtomicInteger();
  private String table = "";
  private @Nullable String earlierVersion;

  @BeforeEach
  void answer() throws IOException {
    table = Files.writeString(folder.resolve("iris.csv"), "1,a\n2,b\n").toString();
    cluster.on("/api/v1/datasets", new DatasetList(List.of(), List.of(), null));
    cluster.on("/api/v1/uploads", this::upload);
    cluster.on("/api/v1/runs/r-1", ExampleRuns.queued("r-1", null));
    cluster.on(
        "/send_task",
        exchange -> {
          record(exchange);
          CommandTestCluster.json(
              exchange, 202, new SubmitAnswer("r-1", "accepted", RunState.QUEUED, "/r", "/s"));
        });
  }

  /** The example upload has faulty items. */
  private void upload(HttpExchange exchange) throws IOException {
    if (!record(exchange).contains("/publish")) {
      CommandTestCluster.json(
          exchange, 200, Json.tree(Golden.answer(Route.UPLOAD_STAGE).orElseThrow()));
    } else if (takenNames.getAndDecrement() > 0) {
      CommandTestCluster.refuse(exchange, ErrorCode.NAME_TAKEN, "The name is taken.");
    } else {
      CommandTestCluster.json(
          exchange,
          200,
          new StoreAnswer(
              "present",
              "d1",
              "flowers",
              "upload",
              false,
              149,
              3,
              1,
              1,
              1,
              0.3,
              "iris",
              earlierVersion));
    }
  }

  private String record(HttpExchange exchange) throws IOException {
    String request =
        exchange.getRequestURI()
            + " "
            + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    requests.add(request);
    return request;
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void addsTheFileAndLeavesTheChoiceToTheCluster() {
    assertThat(
            cluster.run(
                "train", table, "--label", "2", "--no-header", "--seed", "7", "--yes", "--detach"))
        .as(cluster.err())
        .isZero();

    assertThat(requests.get(0))
        .contains(
            "name=\"name\"\r\n\r\niris\r\n",
            "name=\"label\"\r\n\r\n2\r\n",
            "name=\"header\"\r\n\r\nfalse")
        .doesNotContain("seed");
    assertThat(requests).last().isEqualTo("/send_task/auto {\"dataset\":\"iris\",\"seed\":7}");
  }

  @Test
  void trainsOnTheFileAlsoIfItsNameMeansALaterVersion() {
    earlierVersion = "iris@1";

    assertThat(cluster.run("train", table, "--yes", "--detach")).isZero();

    assertThat(requests).last().isEqualTo("/send_task/auto {\"dataset\":\"iris@1\"}");
    assertThat(cluster.err()).contains("This data is iris@1");
  }

  @Test
  void aModelTypeMayStandBeforeTheFile() {
    assertThat(cluster.run("train", "mlp", table, "--yes", "--detach")).isZero();

    assertThat(requests).last().asString().startsWith("/send_task/mlp ");
  }

  @Test
  void faultyItemsNeedAConfirmation() {
    assertThat(cluster.run("train", table)).isEqualTo(1);

    assertThat(requests).hasSize(1);
    assertThat(cluster.out()).contains("faults ");
    assertThat(cluster.err()).contains("add --yes to train on the rest");
  }

  @Test
  void changedDataGetsTheNextNameUnlessTheUserHasChosenOne() {
    takenNames.set(1);
    assertThat(cluster.run("train", table, "--yes", "--detach")).as(cluster.err()).isZero();
    assertThat(requests).anyMatch(request -> request.endsWith("{\"name\":\"iris-2\"}"));

    takenNames.set(1);
    assertThat(cluster.run("train", table, "--dataset", "mine", "--yes")).isEqualTo(1);
    assertThat(cluster.err())
        .containsOnlyOnce("`trainyard dataset change iris`")
        .endsWith("The name is taken.\n");
  }

  @Test
  void jsonOutputHasOnlyEvents() {
    assertThat(cluster.run("train", table, "--yes", "--detach", "--json")).isZero();

    assertThat(cluster.lines()).hasSize(2).allMatch(line -> line.startsWith("{\"event\":"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cnnn | is no model type; there are MLP, CNN and LSTM. There is no such file or folder either.",
        "phtos/ | There is no file or folder \"phtos\"",
        "cnn phtos | There is no file or folder \"phtos\"",
        "cnnn . | is no model type",
        "--epochs 3 | Give a file or folder, --dataset, or a model type",
        "--dataset iris --label 2 | --label says how to read a file or folder",
        "--dataset iris --dropout 7 | dropout must be a number",
        "cnn --encoder resnet18 | encoder does not apply to CNN models."
      })
  void aMistakeGetsOneSentenceBeforeTheClusterStarts(String words, String sentence) {
    assertThat(cluster.run(("train " + words).split(" ", -1))).isEqualTo(2);

    assertThat(cluster.out()).isEmpty();
    assertThat(cluster.err()).contains(sentence);
  }

  /**
   * The working directory of the test has the folder {@code src}, as a user's may have {@code cnn}.
   */
  @Test
  void aWordIsAFileOnlyIfItIsNoModelType() {
    assertThat(TrainArguments.of("src", null)).isEqualTo(new TrainArguments(null, Path.of("src")));
    assertThat(TrainArguments.of("CNN", null)).isEqualTo(new TrainArguments(ModelType.CNN, null));
    assertThat(TrainArguments.of("./cnn", null).model()).isNull();
  }
}
