package io.trainyard.cli.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.cli.ExampleSearches;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.search.SearchList;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RunCommandsTest {
  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<String> asked = new CopyOnWriteArrayList<>();

  @BeforeEach
  void runs() {
    cluster.on(
        "/api/v1/runs",
        exchange -> {
          asked.add(String.valueOf(exchange.getRequestURI().getQuery()));
          CommandTestCluster.json(
              exchange,
              200,
              new RunList(List.of(ExampleRuns.storied("r-2"), ExampleRuns.queued("r-1", "x")), 2));
        });
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void continuesWithTheOtherRunsAfterAFailure() {
    answering("/api/v1/runs/r-1/pause");
    cluster.refusing(
        "/api/v1/runs/r-2/pause",
        ErrorCode.ILLEGAL_TRANSITION,
        "The run is CANCELLED: the run has ended.");

    assertThat(cluster.run("pause", "r-2", "x", "r-1")).isEqualTo(1);

    assertThat(cluster.lines())
        .containsExactly("Run r-1 is QUEUED: Waits for a free worker (2 busy).");
    assertThat(cluster.err()).isEqualTo("Run r-2: The run is CANCELLED: the run has ended.\n");
    assertThat(asked).contains("POST /api/v1/runs/r-1/pause ");
  }

  @Test
  void sendsNoRequestIfOneOfTheRunsIsUnknown() {
    answering("/api/v1/runs/r-1/resume");

    assertThat(cluster.run("resume", "r-1", "nope")).isEqualTo(1);

    assertThat(asked).noneMatch(call -> call.startsWith("POST"));
  }

  @Test
  void warnsAboutALearningRateWithWhichTrainingDiverges() {
    cluster.on(
        "/api/v1/runs/r-2/steer",
        exchange -> {
          note(exchange);
          CommandTestCluster.json(exchange, 202, ExampleRuns.storied("r-2"));
        });

    assertThat(cluster.run("steer", "last", "--learning-rate", "1")).isZero();
    assertThat(cluster.err()).isEmpty();

    assertThat(cluster.run("steer", "last", "--learning-rate", "5")).isZero();
    assertThat(cluster.err()).contains("training usually diverges with a learning rate above 1");
  }

  @Test
  void steersTheLearningRateAndTheEpochs() {
    cluster.on(
        "/api/v1/runs/r-2/steer",
        exchange -> {
          note(exchange);
          CommandTestCluster.json(exchange, 202, ExampleRuns.storied("r-2"));
        });

    assertThat(cluster.run("steer", "last", "--learning-rate", "0.0002", "--epochs", "8")).isZero();
    assertThat(cluster.run("steer", "last")).isEqualTo(2);
    assertThat(cluster.run("steer", "last", "--epochs", "0")).isEqualTo(2);

    assertThat(asked)
        .contains("POST /api/v1/runs/r-2/steer {\"learningRate\":2.0E-4,\"epochs\":8}");
    assertThat(cluster.lines()).containsExactly("Requested for run r-2: 8 epochs.");
    assertThat(cluster.err())
        .contains("Give --learning-rate, --epochs or both.")
        .contains("epochs must be a whole number from 1 to 10000, not 0.");
  }

  @Test
  void acceptsANegativePriority() {
    answering("/api/v1/runs/r-1/priority");

    assertThat(cluster.run("priority", "x", "-5")).isZero();
    assertThat(cluster.run("priority", "x", "101")).isEqualTo(2);
    assertThat(cluster.run("priority", "x", "--high")).isEqualTo(2);

    assertThat(asked).contains("POST /api/v1/runs/r-1/priority {\"priority\":-5}");
  }

  @Test
  void addsAndRemovesTags() {
    answering("/api/v1/runs/r-2");

    assertThat(cluster.run("tag", "r-2", "+slow", "-a", "hot", "--", "-hot"))
        .as(cluster.err())
        .isZero();
    assertThat(cluster.run("tag", "r-2")).isZero();
    assertThat(cluster.run("tag", "r-2", "a\u0007")).isEqualTo(2);
    assertThat(cluster.run("tag", "-h")).isZero();

    assertThat(asked)
        .filteredOn(call -> call.startsWith("PATCH"))
        .containsExactly("PATCH /api/v1/runs/r-2 {\"tags\":[\"b\",\"slow\"]}");
    assertThat(cluster.lines()).contains("Run r-2: a, b");
  }

  @Test
  void keepsTheLinesOfANoteInANarrowTerminal() {
    answering("/api/v1/runs/r-2");

    assertThat(cluster.runInTerminal(8, "note", "r-2")).isZero();

    assertThat(cluster.lines()).containsExactly("first line", "second?[2J");
  }

  @Test
  void showsReplacesAndRemovesANote() {
    answering("/api/v1/runs/r-2");

    assertThat(cluster.run("note", "r-2")).isZero();
    assertThat(cluster.run("note", "r-2", "too slow")).isZero();
    assertThat(cluster.run("note", "r-2", "")).isZero();
    assertThat(cluster.run("note", "r-2", "x".repeat(5_000))).isEqualTo(2);

    assertThat(cluster.lines()).startsWith("first line", "second?[2J");
    assertThat(asked)
        .filteredOn(call -> call.startsWith("PATCH"))
        .containsExactly(
            "PATCH /api/v1/runs/r-2 {\"notes\":\"too slow\"}",
            "PATCH /api/v1/runs/r-2 {\"notes\":\"\"}");
  }

  @Test
  void renamesARun() {
    answering("/api/v1/runs/r-2");

    assertThat(cluster.run("name", "r-2", "wide, slow")).isZero();
    assertThat(cluster.run("name", "r-2", "")).isZero();
    assertThat(cluster.run("name", "r-2", "two\nlines")).isEqualTo(2);

    assertThat(asked)
        .filteredOn(call -> call.startsWith("PATCH"))
        .containsExactly(
            "PATCH /api/v1/runs/r-2 {\"name\":\"wide, slow\"}",
            "PATCH /api/v1/runs/r-2 {\"name\":\"\"}");
  }

  @Test
  void archivesRunsAndRestoresThem() {
    answering("/api/v1/runs/r-1");
    answering("/api/v1/runs/r-2");

    assertThat(cluster.run("archive", "r-1", "r-2")).isZero();
    assertThat(cluster.run("archive", "--undo", "r-2", "--json")).isZero();

    assertThat(asked)
        .filteredOn(call -> call.startsWith("PATCH"))
        .containsExactly(
            "PATCH /api/v1/runs/r-1 {\"archived\":true}",
            "PATCH /api/v1/runs/r-2 {\"archived\":true}",
            "PATCH /api/v1/runs/r-2 {\"archived\":false}");
    assertThat(cluster.lines()).last().asString().startsWith("{\"runId\":\"r-2\"");
  }

  @Test
  void listsOneLineForEachSearchInsteadOfItsTrials() {
    cluster.on("/api/v1/searches", new SearchList(List.of(ExampleSearches.finished())));

    assertThat(cluster.run("runs")).isZero();
    assertThat(cluster.run("runs", "--state", "cancelled")).isZero();

    assertThat(cluster.lines())
        .filteredOn(line -> line.startsWith("5d1c9a72e8f04b36"))
        .singleElement()
        .asString()
        .contains("  flowers  CNN ", "FINISHED   search, 3/3 trials, best validation 91.40 %");
    assertThat(cluster.lines())
        .last()
        .isEqualTo("The trials of searches are not listed; --trials shows them.");
  }

  @Test
  void listsTrialsOnRequest() {
    assertThat(cluster.run("runs", "--trials")).isZero();

    assertThat(asked).containsExactly("archived=false&sort=newest&limit=20&offset=0");
    assertThat(cluster.out()).doesNotContain("--trials");
  }

  @Test
  void lastIsNotATrial() {
    answering("/api/v1/runs/r-2");

    assertThat(cluster.run("show", "last")).isZero();

    assertThat(asked.get(0)).endsWith("&trials=none&submittedBy=me");
  }

  @Test
  void filtersRunsAndShowsPrioritiesIfThereAreAny() {
    cluster.on("/api/v1/searches", new SearchList(List.of()));

    assertThat(cluster.run("runs", "--tag", "a", "--model", "cnn", "--all")).isZero();
    assertThat(cluster.run("runs")).isZero();

    assertThat(asked)
        .containsExactly(
            "model=CNN&tag=a&archived=all&sort=newest&limit=20&offset=0&trials=none",
            "archived=false&sort=newest&limit=20&offset=0&trials=none");
    assertThat(cluster.lines().get(0)).matches("RUN +NAME +MODEL +DATASET +PRIORITY +STATE .*");
    assertThat(cluster.lines().get(1)).contains(" 5  CANCELLED  archived ");
  }

  @Test
  void saysWhyOneWorkerTrainedARunAlthoughMoreWereRequested() throws IOException {
    ObjectNode run = (ObjectNode) Json.tree(Json.bytes(ExampleRuns.succeeded("r-2")));
    run.putPOJO("workerLimit", CodedReason.of(ReasonCode.ONE_WORKER_LARGE_NETWORK, 3_000_000));
    cluster.on("/api/v1/runs/r-2", exchange -> CommandTestCluster.json(exchange, 200, run));

    assertThat(cluster.run("show", "last")).isZero();

    assertThat(cluster.lines())
        .contains("workers     1, because the network has more than 3,000,000 parameters");
  }

  @Test
  void countsTheParametersOfEachFold() throws IOException {
    ObjectNode run = (ObjectNode) Json.tree(Json.bytes(ExampleRuns.succeeded("r-2")));
    run.withObject("/hyperparameters").put("folds", 5);
    cluster.on("/api/v1/runs/r-2", exchange -> CommandTestCluster.json(exchange, 200, run));

    assertThat(cluster.run("show", "last")).isZero();

    assertThat(cluster.out()).contains("5 networks of 225,034 parameters");
  }

  @Test
  void showsEarlierNumbersOfWorkersWithTheReasonForOnlyOne() throws IOException {
    ObjectNode run = (ObjectNode) Json.tree(Json.bytes(ExampleRuns.succeeded("r-2")));
    run.putPOJO("workerLimit", CodedReason.of(ReasonCode.ONE_WORKER_STREAMED));
    run.withObject("/result")
        .putPOJO("workers", List.of(new WorkerCountChange(1, 2), new WorkerCountChange(300, 1)));
    cluster.on("/api/v1/runs/r-2", exchange -> CommandTestCluster.json(exchange, 200, run));

    assertThat(cluster.run("show", "last")).isZero();

    assertThat(cluster.lines())
        .contains(
            "workers     2, 1 from iteration 300, because the dataset does not fit into the"
                + " memory of a worker");
  }

  @Test
  void showsHowManyWorkersTrainedARun() {
    cluster.on(
        "/api/v1/runs/r-2",
        exchange -> CommandTestCluster.json(exchange, 200, ExampleRuns.succeeded("r-2")));

    assertThat(cluster.run("show", "last")).isZero();
    assertThat(cluster.lines()).contains("workers     1");

    assertThat(cluster.run("show", "last", "--json")).isZero();
    assertThat(cluster.out().replaceAll("\\s", "")).contains("\"workers\":1");
  }

  @Test
  void showsTheAttemptsAndTheSteeringOfARun() {
    answering("/api/v1/runs/r-2");

    assertThat(cluster.run("show", "last")).isZero();

    assertThat(cluster.lines())
        .contains(
            "parent      continuation of r-0",
            "priority    5",
            "notes       first line",
            "notes       second?[2J",
            "checkpoint  iteration 430, epoch 1, validation accuracy 97.79 %, 2.7 MB, "
                + "c".repeat(64))
        .anyMatch(line ->
            line.startsWith(
                "steered     learning rate 0.0005, applied after iteration 512; requested 2026"))
        .anyMatch(line -> line.contains(" 4 epochs, not applied: replaced by a later request;"))
        .anyMatch(line -> line.contains(" 8 epochs, not applied: run ended;"))
        .anyMatch(line -> line.matches(" +1 +worker-1 +LOST +0 +430 .* was killed"))
        .anyMatch(line -> line.matches(" +2 +worker-2 +CANCELLED +430 +600 .*"));
  }

  private void answering(String path) {
    cluster.on(
        path,
        exchange -> {
          note(exchange);
          boolean second = path.contains("r-2");
          CommandTestCluster.json(
              exchange, 200, second ? ExampleRuns.storied("r-2") : ExampleRuns.queued("r-1", "x"));
        });
  }

  private void note(HttpExchange exchange) throws IOException {
    asked.add(
        exchange.getRequestMethod()
            + " "
            + exchange.getRequestURI()
            + " "
            + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
  }
}
