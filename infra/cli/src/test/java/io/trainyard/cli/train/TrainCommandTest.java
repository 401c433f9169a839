package io.trainyard.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SubmitAnswer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrainCommandTest {
  private static final String RUN = "r-1";
  private static final String BEGINNING =
      """
      id: 1
      event: state
      data: {"runId":"r-1","state":"RUNNING","reason":"Learns on worker-1.","attempt":1}

      id: 2
      event: metric
      data: {"type":"iteration","runId":"r-1","attempt":1,"sequence":1,"workerId":"worker-1",
      data: "epoch":1,"epochs":2,"iteration":10,"totalIterations":860,"loss":0.5,
      data: "imagesPerSecond":3000.0,"at":"2026-11-23T21:00:00Z"}

      id: 3
      event: metric
      data: {"type":"epoch","runId":"r-1","attempt":1,"sequence":2,"workerId":"worker-1",
      data: "epoch":1,"epochs":2,"iteration":430,"trainLoss":0.21,"validationLoss":0.1,
      data: "validationAccuracy":0.9712,"seconds":17.5,"imagesPerSecond":3100.0,
      data: "at":"2026-11-23T21:00:20Z"}

      """;
  private static final String SUCCESS =
      """
      id: 9
      event: state
      data: {"runId":"r-1","state":"SUCCEEDED","reason":"Trained on worker-1.","attempt":1}

      event: end
      data: {"runId":"r-1","state":"SUCCEEDED"}

      """;

  private final CommandTestCluster cluster = new CommandTestCluster();
  private final AtomicBoolean over = new AtomicBoolean();
  private final List<String> bodies = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void followsARunToItsEnd() {
    withMnist();
    withRun(ExampleRuns.succeeded(RUN));
    withEvents(BEGINNING + SUCCESS);

    assertThat(cluster.run("train", "cnn", "--seed", "7", "--tags", "a,b")).isZero();

    assertThat(bodies.get(0)).contains("\"seed\":7").contains("[\"a\",\"b\"]");
    assertThat(cluster.lines())
        .containsSubsequence(
            "Starting the default local cluster ...",
            "Storing MNIST for the first time ...",
            "70,000 items in 12 chunks, 54.9 MB uncompressed, 11.1 MB stored, one copy; source:"
                + " mirror; time: 4.2 s.",
            "QUEUED: Waits for a free worker (2 busy).",
            "RUNNING: Learns on worker-1.",
            "epoch 1/2: mean loss 0.2100, validation accuracy 97.12 %, 3,100 items/s, 17.5 s",
            "Run r-1 SUCCEEDED.",
            "Expect about 98.7 % right (98.4 to 99.0). Always guessing gives 59 %.",
            "On 10,000 held-out items:",
            "0      4,100     99.3 %  97.6 %",
            "Time:  loading 1.2 s, training 35.0 s, validating 2.1 s, testing 1.0 s, saving 0.2 s;"
                + " 39.5 s in total, 3,140 items/s",
            "Model: " + ExampleRuns.MODEL_ID,
            "       225,034 parameters, 1.7 MB; `trainyard model download last` saves it as a file",
            "The cluster continues to run and uses 2.9 GB of memory. `trainyard down` stops it and"
                + " keeps its data.");
    assertThat(cluster.out()).doesNotContain("\u001b").doesNotContain("\r");
    assertThat(cluster.err()).isEmpty();
  }

  @Test
  void allLinesFitATerminalOf80Columns() {
    withMnist();
    withRun(ExampleRuns.succeeded(RUN));
    withEvents(BEGINNING + SUCCESS);

    assertThat(cluster.runInTerminal(80, "train", "cnn")).isZero();

    assertThat(cluster.out().replace("\u001b[K", "").lines())
        .allMatch(line -> line.length() <= 80)
        .containsSubsequence(
            "Time:  loading 1.2 s, training 35.0 s, validating 2.1 s, testing 1.0 s,",
            "       saving 0.2 s; 39.5 s in total, 3,140 items/s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 | QUEUED: waits for a free worker",
        "2 | QUEUED: waits for a free worker (2 of 2 busy)"
      })
  void reportsTheQueueOnceAndWithDetailsOnlyIfAllWorkersAreBusy(long busy, String line)
      throws IOException {
    RunView waiting = ExampleRuns.waiting(RUN, "waits for a free worker (" + busy + " of 2 busy)");
    ObjectNode queued = (ObjectNode) Json.tree(Json.bytes(waiting));
    queued.putPOJO("codedReason", CodedReason.of(ReasonCode.NO_FREE_WORKER, busy, 2, 0));
    withMnist();
    withRun(queued, ExampleRuns.succeeded(RUN));
    String repeated = line.substring("QUEUED: ".length());
    withEvents(queuedEvent(1, "waits for a free worker") + queuedEvent(2, repeated) + SUCCESS);

    assertThat(cluster.run("train", "cnn")).isZero();

    assertThat(cluster.lines()).filteredOn(text -> text.startsWith("QUEUED")).containsExactly(line);
  }

  @Test
  void doesNotReportALookUpOfTheDataset() throws IOException {
    RunView waiting = ExampleRuns.waiting(RUN, "waits for dataset mnist to be found");
    ObjectNode queued = (ObjectNode) Json.tree(Json.bytes(waiting));
    queued.putPOJO("codedReason", CodedReason.of(ReasonCode.DATASET_LOOKUP, "mnist"));
    withMnist();
    withRun(queued, ExampleRuns.succeeded(RUN));
    withEvents(SUCCESS);

    assertThat(cluster.run("train", "cnn")).isZero();

    assertThat(cluster.out()).contains("QUEUED").doesNotContain("to be found");
  }

  @Test
  void printsOneJsonObjectPerEvent() throws Exception {
    withMnist();
    withRun(ExampleRuns.succeeded(RUN));
    withEvents(BEGINNING + SUCCESS);

    assertThat(cluster.run("train", "CNN", "--json")).isZero();

    for (String line : cluster.lines()) {
      assertThat(Json.tree(line.getBytes(StandardCharsets.UTF_8)).path("event").asText())
          .isNotEmpty();
    }
    assertThat(cluster.lines())
        .last()
        .isEqualTo(
            "{\"event\":\"finished\",\"runId\":\"r-1\",\"state\":\"SUCCEEDED\",\"model\":\"CNN\","
                + "\"epochs\":2,\"attempts\":1,\"testAccuracy\":0.9871,"
                + "\"imagesPerSecond\":3140.4,\"modelId\":\""
                + ExampleRuns.MODEL_ID
                + "\"}");
    assertThat(cluster.err()).contains("Starting the default local cluster");
  }

  @Test
  void reconnectsToAnInterruptedStream() {
    withMnist();
    withRun(ExampleRuns.succeeded(RUN));
    AtomicInteger connections = new AtomicInteger();
    cluster.on(
        "/logs/stream",
        exchange -> {
          boolean first = connections.incrementAndGet() == 1;
          over.set(!first);
          CommandTestCluster.events(
              exchange, first ? "retry: 10\n\n" + BEGINNING : BEGINNING + SUCCESS);
        });

    assertThat(cluster.run("train", "cnn")).isZero();

    assertThat(connections).hasValue(2);
    assertThat(cluster.lines())
        .filteredOn(line -> line.startsWith("epoch 1/2: mean loss 0.21"))
        .hasSize(1);
    assertThat(cluster.out()).contains("connection lost").contains("reconnected");
  }

  @Test
  void printsWhyTheRunFailedAndExitsWithOne() {
    withMnist();
    withRun(ExampleRuns.failed(RUN));
    withEvents(SUCCESS.replace("SUCCEEDED", "FAILED"));

    assertThat(cluster.run("train", "cnn")).isEqualTo(1);
    assertThat(cluster.out())
        .contains("Run r-1 FAILED: The loss became infinite?[2J at iteration 7. (DIVERGED)");

    assertThat(cluster.run("train", "cnn", "--json")).isEqualTo(1);
    assertThat(cluster.lines())
        .last()
        .asString()
        .startsWith("{\"event\":\"finished\",\"runId\":\"r-1\",\"state\":\"FAILED\"")
        .contains("\"error\":{\"code\":\"DIVERGED\"");
  }

  @Test
  void warnsAndTrainsOnSyntheticDigitsIfMnistIsNotAvailable() {
    cluster.on("/api/v1/datasets", new DatasetList(List.of(), List.of()));
    cluster.on(
        "/api/v1/datasets/mnist",
        exchange -> {
          if (String.valueOf(exchange.getRequestURI().getQuery()).contains("synthetic")) {
            CommandTestCluster.json(exchange, 200, stored("synthetic-digits", true));
          } else {
            Problem problem = Problem.of(ErrorCode.MNIST_UNAVAILABLE, "No network.");
            exchange.getResponseHeaders().set("Content-Type", Problem.MEDIA_TYPE);
            byte[] body = Json.bytes(problem);
            exchange.sendResponseHeaders(503, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
          }
        });
    withRun(ExampleRuns.succeeded(RUN));

    assertThat(cluster.run("train", "cnn", "--detach")).isZero();

    assertThat(cluster.out()).contains("SYNTHETIC digits").contains("trainyard cancel r-1");
    assertThat(bodies.get(0)).contains("\"dataset\":\"synthetic-digits\"");
  }

  @Test
  void showsEachNewReasonWhyARunIsQueued() {
    withMnist();
    accepting();
    CountDownLatch asked = new CountDownLatch(2);
    cluster.on(
        "/api/v1/runs/" + RUN,
        exchange -> {
          RunView waiting =
              asked.getCount() == 2
                  ? ExampleRuns.queued(RUN, null)
                  : ExampleRuns.waiting(RUN, "Waits for MNIST (6,361 of 70,000).");
          CommandTestCluster.json(exchange, 200, over.get() ? ExampleRuns.succeeded(RUN) : waiting);
          asked.countDown();
        });
    cluster.on(
        "/logs/stream",
        exchange -> {
          // The stream sends no event while only the reason for waiting changes.
          await(asked);
          over.set(true);
          CommandTestCluster.events(exchange, BEGINNING + SUCCESS);
        });

    assertThat(cluster.run("train", "cnn")).isZero();

    assertThat(cluster.lines())
        .containsSubsequence(
            "QUEUED: Waits for a free worker (2 busy).",
            "QUEUED: Waits for MNIST (6,361 of 70,000).",
            "RUNNING: Learns on worker-1.");
  }

  private static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(30, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void rejectsInvalidOptionsBeforeItStartsTheCluster() {
    assertThat(cluster.run("train", "gan")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--epochs", "0")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--learning-rate", "NaN")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--epochs", "many")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--epoch", "1")).isEqualTo(2);
    assertThat(cluster.run("train")).isEqualTo(2);

    assertThat(cluster.out()).isEmpty();
    assertThat(cluster.err())
        .contains("\"gan\" is no model type; there are MLP, CNN")
        .contains("epochs must be a whole number from 1 to 10000, not 0.")
        .contains("learningRate must be a number above 0 and at most 10, not NaN.")
        .contains("epochs must be a whole number from 1 to 10000, not many.")
        .contains("See `trainyard train --help`.");
  }

  @Test
  void sendsTheGivenHyperparameters() {
    withMnist();
    withRun(ExampleRuns.stoppedEarly(RUN));

    assertThat(
            cluster.run(
                "train",
                "cnn",
                "--units",
                "64,32",
                "--optimizer",
                "SGD",
                "--mirror",
                "--weight-decay=0.01",
                "--patience",
                "0",
                "--detach"))
        .as(cluster.err())
        .isZero();
    assertThat(cluster.run("train", "--mirror", "cnn", "--detach")).isZero();
    assertThat(cluster.run("train", "cnn", "--mirror", "false", "--detach")).isZero();

    assertThat(bodies)
        .containsExactly(
            "{\"dataset\":\"mnist\",\"mirror\":true,\"optimizer\":\"sgd\",\"patience\":0,"
                + "\"units\":[64,32],\"weightDecay\":0.01}",
            "{\"dataset\":\"mnist\",\"mirror\":true}",
            "{\"dataset\":\"mnist\",\"mirror\":false}");
  }

  @Test
  void explainsWhichHyperparameterIsNotAllowed() {
    assertThat(cluster.run("train", "cnn", "--dropout", "1")).isEqualTo(2);
    assertThat(cluster.run("train", "cnn", "--dropout", "1", "--dropout", "0.1")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--filters", "8")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--schedule", "linear")).isEqualTo(2);

    assertThat(cluster.out()).isEmpty();
    assertThat(cluster.err())
        .contains("dropout must be a number from 0 to 0.9, not 1.")
        .contains("'--dropout' should be specified only once")
        .contains("filters does not apply to MLP models.")
        .contains("schedule must be constant, cosine or step, not linear.");
  }

  @Test
  void helpExplainsTheHyperparametersInGroups() {
    assertThat(cluster.run("train", "--help")).isZero();

    assertThat(cluster.lines())
        .containsSubsequence("Basic:", "Network:", "Learning:", "Augmentation:", "Stopping:")
        .allMatch(line -> line.length() <= 80);
    assertThat(cluster.out().replaceAll("\\s+", " "))
        .contains("--units=N[,N...] Units of each hidden layer, such as 512,256 (default: 512,256")
        .contains("512,256 for mlp; 128 for cnn")
        .contains("The model type: mlp: Fast, for any numeric data. cnn: Learns")
        .contains("Passes over the training data (default: 3 for mlp")
        .contains("--dropout=NUMBER The share of units that are switched off at random")
        .contains("in each iteration (default: 0). Helps against overfitting.");
  }

  @Test
  void summaryNamesTheHyperparametersAndTheEpochOfAnEarlyStop() {
    withMnist();
    withRun(ExampleRuns.stoppedEarly(RUN));
    withEvents(BEGINNING + SUCCESS);

    assertThat(cluster.run("train", "cnn")).isZero();

    assertThat(cluster.lines())
        .containsSubsequence(
            "Also:  dropout 0.2; patience 1",
            "The run stopped early after epoch 2 of 20 and kept the network of epoch 1.");
  }

  @Test
  void namesAnUnknownDataset() {
    cluster.refusing(
        "/api/v1/datasets/nope", ErrorCode.DATASET_NOT_FOUND, "There is no dataset nope.");

    assertThat(cluster.run("train", "mlp", "--dataset", "nope")).isEqualTo(1);

    assertThat(cluster.err()).isEqualTo("There is no dataset nope.\n");
  }

  private void withMnist() {
    cluster.on("/api/v1/datasets", new DatasetList(List.of(), List.of()));
    cluster.on("/api/v1/datasets/mnist", stored("mnist", false));
  }

  private static String queuedEvent(int id, String reason) {
    return """
    id: %d
    event: state
    data: {"runId":"r-1","state":"QUEUED","reason":"%s","attempt":0}

    """
        .formatted(id, reason);
  }

  private void withEvents(String events) {
    cluster.on(
        "/logs/stream",
        exchange -> {
          over.set(true);
          CommandTestCluster.events(exchange, events);
        });
  }

  private void withRun(RunView ended) {
    withRun(ExampleRuns.queued(RUN, null), ended);
  }

  private void withRun(Object queued, RunView ended) {
    accepting();
    cluster.on(
        "/api/v1/runs/" + RUN,
        exchange -> CommandTestCluster.json(exchange, 200, over.get() ? ended : queued));
  }

  private void accepting() {
    cluster.on(
        "/send_task/cnn",
        exchange -> {
          over.set(false);
          bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          CommandTestCluster.json(
              exchange, 202, new SubmitAnswer(RUN, "accepted", RunState.QUEUED, "/r", "/s"));
        });
  }

  private static StoreAnswer stored(String name, boolean synthetic) {
    return new StoreAnswer(
        "stored",
        "d".repeat(64),
        name,
        "mirror",
        synthetic,
        70_000,
        12,
        54_880_000,
        11_060_000,
        1,
        4.2);
  }
}
