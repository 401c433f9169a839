package io.trainyard.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.EncodingProgress;
import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.telemetry.Metric;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code trainyard train} shows of a run whose encoder the master has chosen. */
class TrainWithEncoderTest {
  private static final ModelChoice CHOICE = new ModelChoice("Chose resnet18.", List.of());
  private static final Hyperparameters HEAD =
      new Hyperparameters(2, 16, 0.001, 42, Map.of("encoder", "resnet18"));

  private final CommandTestCluster cluster = new CommandTestCluster();
  private final AtomicInteger submissions = new AtomicInteger();
  private final AtomicReference<String> lastRequest = new AtomicReference<>("");

  @BeforeEach
  void answer() throws IOException {
    cluster.on("/api/v1/datasets/d1", Json.tree(Golden.answer(Route.DATASET).orElseThrow()));
    cluster.on(
        "/send_task/auto",
        exchange -> {
          lastRequest.set(
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          String id = "r-" + submissions.incrementAndGet();
          CommandTestCluster.json(
              exchange, 202, new SubmitAnswer(id, "accepted", RunState.QUEUED, "/r", "/s"));
        });
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static ObjectNode chosen(RunView run) throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Json.bytes(run));
    return json.put("model", "MLP").putPOJO("hyperparameters", HEAD).putPOJO("choice", CHOICE);
  }

  /** The run ends, and with it its stream, when the command has polled it in its first state. */
  private void runGoes(ObjectNode during, ObjectNode ended) {
    AtomicInteger requests = new AtomicInteger(during.equals(ended) ? 1 : 4);
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    cluster.on(
        "/api/v1/runs/r-1",
        exchange -> {
          CommandTestCluster.json(exchange, 200, over.isDone() ? ended : during);
          if (requests.decrementAndGet() == 0) {
            over.complete(true);
          }
        });
    cluster.on(
        "/logs/stream",
        exchange -> {
          over.orTimeout(30, TimeUnit.SECONDS).join();
          CommandTestCluster.events(exchange, "event: end\ndata: {}\n\n");
        });
  }

  @Test
  void printsEveryTenthOfManyQuickEpochs() throws IOException {
    cluster.on("/api/v1/runs/r-1", Json.tree(Json.bytes(chosen(ExampleRuns.succeeded("r-1")))));
    StringBuilder events = new StringBuilder();
    for (int epoch = 1; epoch <= 25; epoch++) {
      double seconds = epoch == 7 ? 3 : 0.1;
      Metric point =
          new Metric.Epoch(
              "r-1",
              1,
              epoch,
              "w",
              epoch,
              25,
              epoch,
              0.2,
              0.1,
              0.9,
              seconds,
              1000,
              CommandTestCluster.NOW,
              null);
      events.append("event: metric\ndata: ").append(Json.text(point)).append("\n\n");
    }
    cluster.on(
        "/logs/stream",
        exchange -> CommandTestCluster.events(exchange, events + "event: end\ndata: {}\n\n"));

    assertThat(cluster.run("train", "--dataset", "d1")).as(cluster.err()).isZero();

    assertThat(
            cluster.lines().stream()
                .filter(line -> line.contains("mean loss"))
                .map(line -> line.substring(0, line.indexOf('/'))))
        .containsExactly("epoch 1", "epoch 7", "epoch 10", "epoch 20", "epoch 25");
  }

  @Test
  void showsTheChoiceAndABarForTheDownload() throws IOException {
    CodedReason download = CodedReason.of(ReasonCode.WEIGHTS_DOWNLOADING, "resnet18", 23, 46);
    runGoes(
        chosen(ExampleRuns.waiting("r-1", "waits: 23 MB")).putPOJO("codedReason", download),
        chosen(ExampleRuns.succeeded("r-1")));

    assertThat(cluster.runInTerminal(80, "train", "--dataset", "d1")).as(cluster.err()).isZero();

    assertThat(cluster.out())
        .containsSubsequence(
            "Chose resnet18.", "resnet18 on", "downloading the weights [####", " 50 %  23 of 46 MB")
        .doesNotContain("waits: 23");
  }

  @Test
  void theBarSaysWhyADownloadPauses() throws IOException {
    CodedReason pause = CodedReason.of(ReasonCode.WEIGHTS_RETRYING, "resnet18", 23, 46, 0, 16);
    runGoes(
        chosen(ExampleRuns.waiting("r-1", "waits")).putPOJO("codedReason", pause),
        chosen(ExampleRuns.succeeded("r-1")));

    assertThat(cluster.runInTerminal(80, "train", "--dataset", "d1")).as(cluster.err()).isZero();

    assertThat(cluster.out()).contains(" 50 %  the hub does not answer; next try in 16 s");
  }

  @Test
  void reportsTheEncodingAsJson() throws IOException {
    ObjectNode encoding = chosen(ExampleRuns.queued("r-1", null)).put("state", "RUNNING");
    ObjectNode progress =
        encoding.putObject("progress").put("runId", "r-1").put("phase", "LOADING");
    Stream.of("attempt", "epoch", "epochs", "iteration", "totalIterations")
        .forEach(field -> progress.put(field, 0));
    progress.putPOJO("encoding", new EncodingProgress(36, 150, 9L));
    runGoes(encoding, chosen(ExampleRuns.succeeded("r-1")));

    assertThat(cluster.run("train", "--dataset", "d1", "--json")).as(cluster.err()).isZero();

    assertThat(cluster.lines())
        .containsOnlyOnce(
            "{\"event\":\"progress\",\"runId\":\"r-1\",\"step\":\"encoding\",\"done\":36,\"total\":150,\"unit\":\"items\",\"secondsLeft\":9}");
    assertThat(cluster.lines())
        .last()
        .asString()
        .contains("\"model\":\"MLP\",\"encoder\":\"resnet18\"");
  }

  @ParameterizedTest
  @CsvSource({"false, 2, 0", "true, 1, 1"})
  void aFailedDownloadLeadsToAnotherRunUnlessThatWouldDownloadAgain(
      boolean sameChoice, int runs, int exit) throws IOException {
    downloadFails(sameChoice, "d1");

    assertThat(cluster.run("train", "--dataset", "photos")).as(cluster.err()).isEqualTo(exit);

    assertThat(submissions).hasValue(runs);
    assertThat(lastRequest).hasValue("{\"dataset\":\"photos\"}");
    assertThat(cluster.out()).contains(sameChoice ? "It broke off." : "Another run follows.");
  }

  @Test
  void theSecondRunKeepsTheVersionOfTheFirst() throws IOException {
    downloadFails(/* sameChoice= */ false, "d2");

    assertThat(cluster.run("train", "--dataset", "photos")).as(cluster.err()).isZero();

    assertThat(lastRequest).hasValue("{\"dataset\":\"d1\"}");
  }

  private void downloadFails(boolean sameChoice, String newestVersion) throws IOException {
    ObjectNode photos = (ObjectNode) Json.tree(Golden.answer(Route.DATASET).orElseThrow());
    cluster.on("/api/v1/datasets/photos", photos.put("name", "photos").put("id", newestVersion));
    ObjectNode failed =
        chosen(ExampleRuns.failed("r-1"))
            .put("datasetId", "d1")
            .putPOJO("error", RunError.of("WEIGHTS_UNAVAILABLE", "It broke off."));
    runGoes(failed, failed);
    Hyperparameters next = sameChoice ? HEAD : Hyperparameters.defaultsOf(ModelType.MLP);
    cluster.on(
        "/api/v1/datasets/mnist/defaults",
        new DatasetDefaultsView(
            "d1",
            List.of(),
            new Recommendation(ModelType.MLP, next, CHOICE, null),
            new ExpectedTimes(1, Map.of(), Map.of(), null),
            List.of(),
            new DatasetDefaultsView.Rules(List.of())));
    cluster.on("/api/v1/runs/r-2", ExampleRuns.succeeded("r-2"));
  }
}
