package io.trainyard.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code train} prints while it follows a run. */
class TrainCommandTest extends TrainCommandFixture {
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
            "Trainyard continues to run and uses 2.9 GB of memory. `trainyard down` stops it and"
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
    cluster.on("/api/v1/datasets", new DatasetList(List.of(), List.of(), null));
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
    AtomicBoolean first = new AtomicBoolean(true);
    cluster.on(
        "/api/v1/runs/" + RUN,
        exchange -> {
          RunView waiting =
              first.getAndSet(false)
                  ? ExampleRuns.queued(RUN, null)
                  : ExampleRuns.waiting(RUN, "Waits for MNIST (6,361 of 70,000).");
          CommandTestCluster.json(exchange, 200, over.get() ? ExampleRuns.succeeded(RUN) : waiting);
        });
    cluster.on(
        "/logs/stream",
        exchange -> {
          // The stream sends no event while only the reason for waiting changes.
          Awaitility.await().until(() -> cluster.out().contains("Waits for MNIST"));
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

  @Test
  void saysOnceWhyTheWorkerDoesNotStart() {
    withMnist();
    withRun(ExampleRuns.succeeded(RUN));
    cluster.failWorker("The worker does not start.");
    cluster.on(
        "/logs/stream",
        exchange -> {
          Awaitility.await().until(() -> !cluster.err().isEmpty());
          over.set(true);
          CommandTestCluster.events(exchange, BEGINNING + SUCCESS);
        });

    assertThat(cluster.run("train", "cnn")).isZero();

    assertThat(cluster.err()).containsOnlyOnce("The worker does not start.");
  }

  private static String queuedEvent(int id, String reason) {
    return """
    id: %d
    event: state
    data: {"runId":"r-1","state":"QUEUED","reason":"%s","attempt":0}

    """
        .formatted(id, reason);
  }
}
