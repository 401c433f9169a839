package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.faults.SlowedProcess;
import io.trainyard.faults.SmallDigitsDataset;
import io.trainyard.localcluster.ServiceKind;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Requests to runs that wait in the queue while two long runs keep both workers busy. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@OwnCluster(OwnCluster.SHARED)
class RunControlIT {
  /** More epochs than a worker can train while the tests run. */
  private static final Map<String, Object> ENDLESS = Map.of("epochs", 10_000, "units", List.of(32));

  private final TestCluster cluster = TestCluster.sharedCluster();
  private final List<String> active = new ArrayList<>();
  private final List<String> submitted = new ArrayList<>();
  private final List<SlowedProcess> slowed = new ArrayList<>();

  @BeforeAll
  void keepBothWorkersBusy() {
    cluster.storeSmallDigits();
    for (int worker = 0; worker < 2; worker++) {
      active.add(send(ENDLESS));
    }
    await().untilAsserted(() -> assertThat(active).allMatch(run -> state(run).equals("RUNNING")));
    // These runs only fill the slots, and would take both cores from the tests.
    cluster.status().services().stream()
        .filter(service -> service.kind() == ServiceKind.WORKER)
        .map(worker -> ProcessHandle.of(Objects.requireNonNull(worker.pid())).orElseThrow())
        .forEach(worker -> slowed.add(new SlowedProcess(worker)));
  }

  @AfterAll
  void cancelActiveRuns() {
    slowed.forEach(SlowedProcess::close);
    cancel(active);
  }

  @AfterEach
  void cancelSubmittedRuns() {
    cancel(submitted);
    submitted.clear();
  }

  private void cancel(List<String> runs) {
    runs.forEach(cluster::cancel);
    await().untilAsserted(() -> assertThat(runs).allMatch(run -> state(run).equals("CANCELLED")));
  }

  @Test
  void bothWorkersTrainAtTheSameTime() {
    await()
        .untilAsserted(() ->
            assertThat(cluster.getJson("/api/v1/workers").path("workers"))
                .filteredOn(worker -> worker.at("/run/phase").asText().equals("TRAINING"))
                .extracting(worker -> worker.at("/run/runId").asText())
                .containsExactlyInAnyOrderElementsOf(active));
  }

  @Test
  void theQueueIsOrderedByPriority() {
    String normal = submit(Map.of());
    String low = submit(Map.of("priority", -5));
    String raised = submit(Map.of());

    assertThat(post(raised, "priority", Map.of("priority", 10)).statusCode()).isEqualTo(200);

    assertThat(ids("/api/v1/runs?state=queued&sort=priority")).containsExactly(raised, normal, low);
    // While the master looks up the dataset, the reason says so instead.
    await().untilAsserted(() -> assertThat(reason(raised)).contains("next in the queue"));
    await().untilAsserted(() -> assertThat(reason(low)).contains("2 before it in the queue"));
    assertThat(cluster.trainyard("runs", "--sort", "priority", "--state", "queued").out())
        .contains("PRIORITY");
  }

  @Test
  void requestsToAWaitingRunTakeEffectAtOnce() {
    String run = submit(Map.of("name", "waiting-" + System.nanoTime()));

    assertThat(cluster.trainyard("stop", run).err()).contains("no model to keep");
    assertThat(state(post(run, "pause", Map.of()))).isEqualTo("PAUSED");
    assertThat(post(run, "pause", Map.of()).statusCode()).isEqualTo(409);
    assertThat(cluster.trainyard("steer", run, "--learning-rate", "0.01").exitCode()).isZero();
    assertThat(post(run, "steer", Map.of("epochs", 10_001)).statusCode()).isEqualTo(400);
    assertThat(cluster.trainyard("resume", run, "--json").json().path("state").asText())
        .isEqualTo("QUEUED");
    assertThat(post(run, "resume", Map.of()).statusCode()).isEqualTo(409);
    assertThat(cluster.trainyard("cancel", run).exitCode()).isZero();

    for (String request : List.of("pause", "resume", "stop", "cancel")) {
      HttpResponse<String> tooLate = post(run, request, Map.of());
      assertThat(tooLate.statusCode()).as(request).isEqualTo(409);
      assertThat(tooLate.body()).contains("CANCELLED");
    }
    assertThat(post(run, "priority", Map.of("priority", 1)).statusCode()).isEqualTo(409);
    assertThat(post(run, "continue", Map.of("epochs", 1)).body()).contains("first checkpoint");
    assertThat(cluster.trainyard("show", run).out()).contains("not applied: run ended");
  }

  @Test
  void aRunCanBeNamedTaggedAndArchived() {
    String run = submit(Map.of("tags", List.of("draft")));

    assertThat(patch(run, Map.of("name", "x", "notes", "one\ntwo")).statusCode()).isEqualTo(200);
    assertThat(cluster.trainyard("tag", run, "+kept", "-draft").exitCode()).isZero();
    assertThat(cluster.trainyard("archive", run).exitCode()).isZero();
    assertThat(patch(run, Map.of("notes", "\u001b[2J")).body()).contains("\"field\":\"notes\"");

    assertThat(ids("/api/v1/runs?limit=500")).doesNotContain(run);
    assertThat(ids("/api/v1/runs?archived=true&tag=kept")).containsExactly(run);
    JsonNode view = run(run);
    assertThat(view.path("name").asText()).isEqualTo("x");
    assertThat(view.path("notes").asText()).isEqualTo("one\ntwo");
    assertThat(view.path("state").asText()).isEqualTo("QUEUED");
  }

  @Test
  void retryAndCloneCreateOneRunForEachKey() {
    String parent = submit(Map.of("epochs", 7, "seed", 3));
    assertThat(post(parent, "retry", Map.of()).statusCode()).as("not ended yet").isEqualTo(409);
    post(parent, "cancel", Map.of());

    String key = "retry-" + parent;
    JsonNode retried = TestCluster.json(postWithKey(parent, "retry", Map.of(), key));
    JsonNode repeated = TestCluster.json(postWithKey(parent, "retry", Map.of(), key));
    HttpResponse<String> other = postWithKey(parent, "clone", Map.of("epochs", 2), key);
    JsonNode cloned = TestCluster.json(post(parent, "clone", Map.of("model", "lstm", "seed", 9)));
    submitted.add(retried.path("runId").asText());
    submitted.add(cloned.path("runId").asText());

    assertThat(repeated.path("runId")).isEqualTo(retried.path("runId"));
    assertThat(retried.at("/parent/runId").asText()).isEqualTo(parent);
    assertThat(retried.at("/parent/kind").asText()).isEqualTo("RETRY");
    assertThat(retried.at("/hyperparameters/epochs").asInt()).isEqualTo(7);
    assertThat(other.statusCode()).isEqualTo(422);
    assertThat(cloned.path("model").asText()).isEqualTo("LSTM");
    assertThat(cloned.at("/hyperparameters/seed").asInt()).isEqualTo(9);
    assertThat(cloned.at("/hyperparameters/epochs").asInt()).isEqualTo(7);
  }

  @Test
  void anActiveRunPredictsWithItsNewestCheckpoint(@TempDir Path folder) throws IOException {
    String picture = DrawnDigits.one(folder).toString();
    String run = active.get(0);

    await()
        .untilAsserted(
            () -> assertThat(run(run).at("/checkpoint/iteration").asLong()).isPositive());
    ShellCommand.Result predict = cluster.trainyard("predict", run, picture, "--json");

    assertThat(predict.exitCode()).as(predict.err()).isZero();
    JsonNode prediction = predict.json().path("prediction");
    assertThat(prediction.path("stage").asText()).isEqualTo("CHECKPOINT");
    assertThat(prediction.path("iteration").asLong()).isPositive();
    assertThat(prediction.path("classes")).hasSize(3);
  }

  @Test
  void anAddedWorkerTakesARunAndHandsItOverWhenItIsRemoved() {
    String run = submit(ENDLESS);

    ShellCommand.Result add = cluster.trainyard("worker", "add");
    assertThat(add.exitCode()).as("%s%s", add.out(), add.err()).isZero();
    assertThat(add.out()).contains("worker-3 is up at http://127.0.0.1:");
    await().untilAsserted(() -> assertThat(state(run)).isEqualTo("RUNNING"));
    assertThat(run(run).path("worker").asText()).isEqualTo("worker-3");
    ShellCommand.Result remove = cluster.trainyard("worker", "remove", "worker-3");
    assertThat(remove.exitCode()).as("%s%s", remove.out(), remove.err()).isZero();

    await().untilAsserted(() -> assertThat(state(run)).isEqualTo("QUEUED"));
    assertThat(run(run).at("/attempts/0/outcome").asText()).isEqualTo("HANDED_OVER");
    assertThat(run(run).path("losses").asInt()).isZero();
    await()
        .untilAsserted(() ->
            assertThat(cluster.trainyard("worker", "list").out())
                .contains("worker-1", "worker-2")
                .doesNotContain("worker-3"));
    assertThat(cluster.trainyard("worker", "remove", "worker-3").err()).contains("no such worker");
  }

  @Test
  void requestsToAnUnknownRunGet404() {
    for (String request : List.of("pause", "resume", "cancel", "retry", "clone")) {
      assertThat(post("none", request, Map.of()).statusCode()).as(request).isEqualTo(404);
    }
    assertThat(post("none", "steer", Map.of("epochs", 1)).statusCode()).isEqualTo(404);
    assertThat(post("none", "continue", Map.of("epochs", 1)).statusCode()).isEqualTo(404);
    assertThat(post("none", "priority", Map.of("priority", 1)).statusCode()).isEqualTo(404);
    assertThat(patch("none", Map.of("archived", true)).statusCode()).isEqualTo(404);
  }

  private String submit(Map<String, Object> settings) {
    String run = send(settings);
    submitted.add(run);
    return run;
  }

  private String send(Map<String, Object> settings) {
    Map<String, Object> task = new HashMap<>(settings);
    task.put("dataset", SmallDigitsDataset.NAME);
    return TestCluster.json(cluster.post("/send_task/mlp", task)).path("runId").asText();
  }

  private HttpResponse<String> post(String run, String request, Object body) {
    return cluster.post("/api/v1/runs/" + run + "/" + request, body);
  }

  private HttpResponse<String> postWithKey(String run, String request, Object body, String key) {
    return cluster.send(
        cluster
            .request("/api/v1/runs/" + run + "/" + request)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .POST(BodyPublishers.ofByteArray(Json.bytes(body))));
  }

  private HttpResponse<String> patch(String run, Object body) {
    return cluster.send(
        cluster
            .request("/api/v1/runs/" + run)
            .header("Content-Type", "application/json")
            .method("PATCH", BodyPublishers.ofByteArray(Json.bytes(body))));
  }

  /** The listed runs that this test has submitted. */
  private List<String> ids(String path) {
    return cluster.getJson(path).path("runs").findValuesAsText("runId").stream()
        .filter(submitted::contains)
        .distinct()
        .toList();
  }

  private JsonNode run(String run) {
    return cluster.getJson("/api/v1/runs/" + run);
  }

  private String reason(String run) {
    return run(run).path("reason").asText();
  }

  private String state(String run) {
    return run(run).path("state").asText();
  }

  private String state(HttpResponse<String> answer) {
    return TestCluster.json(answer).path("state").asText();
  }
}
